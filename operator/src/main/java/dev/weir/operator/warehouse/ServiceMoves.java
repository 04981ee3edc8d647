package dev.weir.operator.warehouse;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.ServiceSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.warehouse.desired.DatabaseSettings;
import dev.weir.operator.warehouse.desired.ManagedServices;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.Map;
import java.util.Optional;

/**
 * Detects a spec that replaces a Warehouse's metadata DB or job queue with another kind, whose
 * content the operator does not migrate. Compares the spec with the running web pods, so a change
 * that bypassed the webhook is detected too. Performs no I/O.
 */
final class ServiceMoves {
  /** The annotation that confirms a manual migration. Its value names the destination. */
  static final String DATABASE_MOVED = "weir.dev/database-moved-to";

  private static final String MANAGED = "managed";
  private static final String EXTERNAL = "external";

  private ServiceMoves() {}

  /** Returns why the database cannot be replaced, or empty if it is not replaced or may be. */
  static Optional<String> databaseProblem(Warehouse warehouse, ObservedObjects observed) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    String desired = ManagedServices.runsDatabase(warehouse) ? MANAGED : EXTERNAL;
    Map<String, String> annotations = warehouse.getMetadata().getAnnotations();
    if (annotations != null && desired.equals(annotations.get(DATABASE_MOVED))) {
      return Optional.empty();
    }
    return web(warehouse, observed)
        .flatMap(web -> variable(web, PodEnvironment.DATABASE_URL))
        .filter(url -> !url.equals(DatabaseSettings.of(warehouse).url()))
        .map(url -> kind(url, names.host(names.database())))
        .filter(current -> !current.equals(desired))
        .map(
            current ->
                ("spec.database: dashboards, notebooks, reports and the audit log are in the %s"
                        + " database and would not move to the %s database; create a Backup and"
                        + " restore it into a new Warehouse, or, if you have copied the database"
                        + " yourself, add the annotation %s: %s")
                    .formatted(current, desired, DATABASE_MOVED, desired));
  }

  /**
   * Returns a warning if the Warehouse leaves its Redis. This is not refused, because it loses only
   * jobs, which can be started again. Enabling Redis loses nothing: the jobs are migrated to it.
   */
  static Optional<String> queueWarning(Warehouse warehouse, ObservedObjects observed) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    ServiceSettings redis = warehouse.getSpec().redis();
    String desired = redis != null && redis.external() != null ? EXTERNAL : MANAGED;
    return web(warehouse, observed)
        .flatMap(web -> variable(web, PodEnvironment.REDIS_URL))
        .map(url -> kind(url, names.host(names.redis())))
        .filter(current -> redis == null || !current.equals(desired))
        .map(
            current ->
                "spec.redis: queued jobs and the job history stay in the "
                    + current
                    + " Redis; start unfinished jobs again after the rollout");
  }

  private static String kind(String url, String managedHost) {
    return url.contains("//" + managedHost + ":") ? MANAGED : EXTERNAL;
  }

  /** Returns the web Deployment, unless the Warehouse has never run and so has no content. */
  private static Optional<Deployment> web(Warehouse warehouse, ObservedObjects observed) {
    boolean hasRun =
        warehouse.getStatus() != null && Boolean.TRUE.equals(warehouse.getStatus().metaFounded());
    return observed
        .find(Deployment.class, WarehouseNames.of(warehouse).web())
        .filter(web -> hasRun);
  }

  private static Optional<String> variable(Deployment web, String name) {
    return web.getSpec().getTemplate().getSpec().getContainers().stream()
        .filter(container -> container.getName().equals(WarehouseNames.WEB))
        .flatMap(container -> container.getEnv().stream())
        .filter(variable -> variable.getName().equals(name))
        .findFirst()
        .map(EnvVar::getValue);
  }
}
