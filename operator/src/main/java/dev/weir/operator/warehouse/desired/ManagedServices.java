package dev.weir.operator.warehouse.desired;

import dev.weir.crds.warehouse.ManagedService;
import dev.weir.crds.warehouse.Profile;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.storage.ManagedStorage;
import org.jspecify.annotations.Nullable;

/** Determines which supporting services the operator runs for a Warehouse. */
public final class ManagedServices {
  private ManagedServices() {}

  public static boolean runsStorage(Warehouse warehouse) {
    var storage = warehouse.getSpec().storage();
    return storage == null || storage.external().isEmpty();
  }

  public static ManagedStorage storage(Warehouse warehouse) {
    var storage = warehouse.getSpec().storage();
    ManagedStorage managed = storage == null ? null : storage.managed();
    return managed == null ? new ManagedStorage(null, null, null, null, null) : managed;
  }

  /** Returns the managed Redis settings, or null if Redis is external or disabled. */
  public static @Nullable ManagedService redis(Warehouse warehouse) {
    var redis = warehouse.getSpec().redis();
    return redis == null ? null : redis.managed();
  }

  /**
   * Returns the managed OpenSearch settings, or null if OpenSearch is external or each web server
   * has its own index. The Production profile prefers per-server indexes to a single OpenSearch
   * pod.
   */
  public static @Nullable ManagedService search(Warehouse warehouse) {
    var search = warehouse.getSpec().search();
    return search == null || warehouse.getSpec().profile() == Profile.PRODUCTION
        ? null
        : search.managed();
  }

  public static boolean runsDatabase(Warehouse warehouse) {
    var database = warehouse.getSpec().database();
    return database == null || database.external() == null;
  }

  public static ManagedService database(Warehouse warehouse) {
    var database = warehouse.getSpec().database();
    ManagedService managed = database == null ? null : database.managed();
    return managed == null ? new ManagedService(null, null, null, null) : managed;
  }
}
