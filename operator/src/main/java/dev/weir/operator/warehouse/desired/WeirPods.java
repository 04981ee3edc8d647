package dev.weir.operator.warehouse.desired;

import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.reference.SecretKeyRef;
import dev.weir.crds.warehouse.Image;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pod configuration that all Weir roles share. Has no side effects. */
public final class WeirPods {
  /** The data directory in a pod. */
  public static final String DATA_FOLDER = "/var/lib/weir";

  private static final Map<String, String> TLS_FILES =
      Stream.of(TlsDirectory.CERTIFICATE, TlsDirectory.KEY, TlsDirectory.CA_CERTIFICATES)
          .collect(Collectors.toUnmodifiableMap(Function.identity(), Function.identity()));

  private WeirPods() {}

  /**
   * Starts building a pod that runs the Weir server.
   *
   * @param role the server role, which is also the component name
   */
  public static ComponentPodBuilder of(
      String role, Warehouse warehouse, OperatorConfig config, PodSettings settings) {
    return withoutListener(role, warehouse, config, settings)
        .port("http", PodEnvironment.HTTP_PORT)
        .weirProbes(PodEnvironment.HTTP_PORT);
  }

  /** Starts building a pod that runs the Weir image without ports and probes. */
  static ComponentPodBuilder withoutListener(
      String role, Warehouse warehouse, OperatorConfig config, PodSettings settings) {
    Image image = warehouse.getSpec().image();
    return TracingPodSettings.addTo(
            new ComponentPodBuilder(role, WarehouseModel.imageOf(image, config), settings),
            warehouse.getSpec())
        .inWarehouse(warehouse, config)
        .environment(PodEnvironment.ROLE, role)
        .fieldVariable(PodEnvironment.POD, "metadata.name")
        .fieldVariable(PodEnvironment.ADDRESS, "status.podIP")
        .environment(PodEnvironment.DATA, DATA_FOLDER)
        .secretVolume(
            "parts",
            PodEnvironment.COMPONENT_TOKEN_FOLDER,
            WarehouseNames.of(warehouse).componentsSecret(),
            Map.of())
        .environment(PodEnvironment.TLS, PodEnvironment.TLS_REQUIRED)
        .secretVolume(
            "tls",
            PodEnvironment.TLS_FOLDER,
            WarehouseNames.of(warehouse).tlsSecret(holder(role)),
            TLS_FILES);
  }

  /**
   * Returns the component whose certificate a server role presents. Workers and Jobs use the web
   * certificate.
   */
  private static String holder(String role) {
    return Set.of(WarehouseNames.WORKER, WarehouseNames.BACKUP, WarehouseNames.RESTORE)
            .contains(role)
        ? WarehouseNames.WEB
        : role;
  }

  static ComponentPodBuilder of(String role, WarehouseModel model, PodSettings settings) {
    return of(role, model.warehouse(), model.config(), settings);
  }

  /**
   * Mounts the Secret with the credentials of external databases. Changes to Connections reach the
   * mounted files without a pod restart.
   */
  public static void mountConnections(ComponentPodBuilder pod, Warehouse warehouse) {
    ComponentPodBuilder unused =
        pod.environment(PodEnvironment.SECRETS, PodEnvironment.SECRETS_FOLDER)
            .optionalSecretVolume(
                "connections",
                PodEnvironment.SECRETS_FOLDER,
                WarehouseNames.of(warehouse).connectionsSecret(),
                Map.of());
  }

  /** Mounts the initial administrator token. */
  static void mountAdminToken(ComponentPodBuilder pod, WarehouseModel model) {
    SecretKeyRef given = AdminToken.of(model.warehouse());
    ComponentPodBuilder unused =
        pod.secretVolume(
            "admin", PodEnvironment.ADMIN_FOLDER, given.name(), Map.of(given.key(), "token"));
  }
}
