package dev.weir.operator.warehouse;

import dev.weir.contracts.component.TlsFolder;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.warehouse.Image;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.pod.PartPod;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pod configuration that all Weir roles share. Has no side effects. */
public final class WeirPods {
  /** The data directory in a pod. */
  public static final String DATA_FOLDER = "/var/lib/weir";

  private static final Map<String, String> TLS_FILES =
      Stream.of(TlsFolder.CERTIFICATE, TlsFolder.KEY, TlsFolder.AUTHORITIES)
          .collect(Collectors.toUnmodifiableMap(Function.identity(), Function.identity()));

  private WeirPods() {}

  /**
   * Starts building a pod that runs the Weir server.
   *
   * @param role the server role, which is also the component name
   */
  public static PartPod of(
      String role, Warehouse warehouse, OperatorConfig config, PodSettings settings) {
    Image image = warehouse.getSpec().image();
    return new PartPod(role, WarehouseModel.imageOf(image, config), settings)
        .pulledWith(image == null ? List.of() : image.pullSecretRefs())
        .environment(PodEnvironment.ROLE, role)
        .fieldOfPod(PodEnvironment.POD, "metadata.name")
        .fieldOfPod(PodEnvironment.ADDRESS, "status.podIP")
        .environment(PodEnvironment.DATA, DATA_FOLDER)
        .secretFolder(
            "parts",
            PodEnvironment.PARTS_FOLDER,
            WarehouseNames.of(warehouse).partsSecret(),
            Map.of(WarehouseSecrets.TOKEN, "token"))
        .environment(PodEnvironment.TLS, PodEnvironment.TLS_REQUIRED)
        .secretFolder(
            "tls",
            PodEnvironment.TLS_FOLDER,
            WarehouseNames.of(warehouse).tlsSecret(holder(role)),
            TLS_FILES)
        .port("http", PodEnvironment.HTTP_PORT)
        .probedAsWeir(PodEnvironment.HTTP_PORT);
  }

  /**
   * Returns the holder of the certificate that a role presents. Workers use the web certificate.
   */
  private static String holder(String role) {
    return role.equals(WarehouseNames.WORKER) ? WarehouseNames.WEB : role;
  }

  static PartPod of(String role, WarehouseModel model, PodSettings settings) {
    return of(role, model.warehouse(), model.config(), settings);
  }

  /**
   * Mounts the credentials of external databases, which follow changes to Connections without a
   * restart.
   */
  public static void connections(PartPod pod, Warehouse warehouse) {
    PartPod unused =
        pod.environment(PodEnvironment.SECRETS, PodEnvironment.SECRETS_FOLDER)
            .optionalSecretFolder(
                "connections",
                PodEnvironment.SECRETS_FOLDER,
                WarehouseNames.of(warehouse).connectionsSecret(),
                Map.of());
  }

  /** Mounts the initial administrator token. */
  static void admin(PartPod pod, WarehouseModel model) {
    SecretKeyRef given = AdminToken.of(model.warehouse());
    PartPod unused =
        pod.secretFolder(
            "admin", PodEnvironment.ADMIN_FOLDER, given.name(), Map.of(given.key(), "token"));
  }
}
