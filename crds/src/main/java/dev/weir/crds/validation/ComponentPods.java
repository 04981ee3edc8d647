package dev.weir.crds.validation;

import dev.weir.crds.WeirResource;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterSpec;
import dev.weir.crds.pod.PodKind;
import dev.weir.crds.pod.PodSettings;
import dev.weir.crds.pod.PodTemplate;
import dev.weir.crds.warehouse.Restore;
import dev.weir.crds.warehouse.ServiceSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.crds.warehouse.WorkerSettings;
import dev.weir.crds.warehouse.storage.ManagedStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a resource that customize the pods of one component.
 *
 * @param component the component's name, which is also the name of its main container
 * @param settingsPath the path of {@code settings}, such as {@code spec.web.pod}
 * @param template the component's template, which is a sibling of {@code settings}
 */
public record ComponentPods(
    String component,
    PodKind kind,
    String settingsPath,
    PodSettings settings,
    @Nullable PodTemplate template) {

  /** Returns the components that a resource configures; empty for a kind without pods. */
  public static List<ComponentPods> of(WeirResource<?, ?> resource) {
    return switch (resource) {
      case Warehouse warehouse -> of(warehouse.getSpec());
      case ComputeCluster cluster -> List.of(of(cluster.getSpec()));
      case Backup backup ->
          List.of(
              job("backup", "spec.pod", backup.getSpec().pod(), backup.getSpec().podTemplate()));
      default -> List.of();
    };
  }

  /** Finds one component of a resource. */
  public static Optional<ComponentPods> find(WeirResource<?, ?> resource, String component) {
    return of(resource).stream().filter(pods -> pods.component.equals(component)).findFirst();
  }

  /** Returns the path of the component's template, such as {@code spec.web.podTemplate}. */
  public String templatePath() {
    return settingsPath.substring(0, settingsPath.lastIndexOf('.')) + ".podTemplate";
  }

  private static ComponentPods of(ComputeClusterSpec spec) {
    return new ComponentPods("compute", PodKind.WEIR, "spec.node", spec.node(), spec.podTemplate());
  }

  private static List<ComponentPods> of(WarehouseSpec spec) {
    List<ComponentPods> all = new ArrayList<>();
    all.add(weir("meta", spec.meta().pod(), spec.meta().podTemplate()));
    all.add(weir("gateway", spec.gateway().pod(), spec.gateway().podTemplate()));
    all.add(weir("web", spec.web().pod(), spec.web().podTemplate()));
    WorkerSettings worker = spec.worker();
    if (worker != null) {
      all.add(weir("worker", worker.pod(), worker.podTemplate()));
    }
    ManagedStorage storage = spec.storage() == null ? null : spec.storage().managed();
    if (storage != null) {
      all.add(managed("storage", PodKind.STORAGE, storage.pod(), storage.podTemplate()));
    }
    managed("database", PodKind.DATABASE, spec.database()).ifPresent(all::add);
    managed("redis", PodKind.REDIS, spec.redis()).ifPresent(all::add);
    managed("search", PodKind.SEARCH, spec.search()).ifPresent(all::add);
    if (spec.restore() instanceof Restore restore) {
      all.add(job("restore", "spec.restore.pod", restore.pod(), restore.podTemplate()));
    }
    return all;
  }

  private static ComponentPods job(
      String component, String path, PodSettings settings, @Nullable PodTemplate template) {
    return new ComponentPods(component, PodKind.WEIR, path, settings, template);
  }

  private static ComponentPods weir(
      String component, PodSettings settings, @Nullable PodTemplate template) {
    return new ComponentPods(
        component, PodKind.WEIR, "spec." + component + ".pod", settings, template);
  }

  private static Optional<ComponentPods> managed(
      String component, PodKind kind, @Nullable ServiceSettings service) {
    return Optional.ofNullable(service)
        .map(ServiceSettings::managed)
        .map(managed -> managed(component, kind, managed.pod(), managed.podTemplate()));
  }

  private static ComponentPods managed(
      String component, PodKind kind, PodSettings settings, @Nullable PodTemplate template) {
    return new ComponentPods(
        component, kind, "spec." + component + ".managed.pod", settings, template);
  }
}
