package dev.weir.operator.warehouse.desired;

import dev.weir.apply.WarehouseSettingsFactory;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.warehouse.GitRepository;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.operator.pod.ComponentPodBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Mounts the Secrets of {@code spec.repositories} into the web pods. The volumes are optional:
 * without them only proposals fail. {@link ReportPodSettings} sets the directory's variable, which
 * server-side apply accepts only once.
 */
public final class RepositoryPodSettings {
  private RepositoryPodSettings() {}

  static void addTo(ComponentPodBuilder pod, WarehouseSpec spec) {
    List<ObjectRef> secrets = listSecrets(spec);
    for (int i = 0; i < secrets.size(); i++) {
      String folder = WarehouseSettingsFactory.mountedRepositorySecret(secrets.get(i));
      pod.optionalSecretVolume(
          "git-" + i,
          PodEnvironment.SECRETS_FOLDER + "/" + folder,
          secrets.get(i).name(),
          Map.of());
    }
  }

  public static List<ObjectRef> listSecrets(WarehouseSpec spec) {
    return spec.repositories().stream()
        .map(GitRepository::secretRef)
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }
}
