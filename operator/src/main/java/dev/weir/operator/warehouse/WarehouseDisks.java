package dev.weir.operator.warehouse;

import dev.weir.crds.warehouse.ManagedService;
import dev.weir.crds.warehouse.MetaSettings;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.storage.ManagedStorage;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.disk.ClaimedDisks;
import dev.weir.operator.pod.Claims;
import dev.weir.operator.warehouse.desired.ManagedServices;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the desired persistent volumes of a Warehouse. */
final class WarehouseDisks {
  private WarehouseDisks() {}

  static List<ClaimedDisks> of(Warehouse warehouse) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    List<ClaimedDisks> disks = new ArrayList<>();
    MetaSettings meta = warehouse.getSpec().meta();
    disks.add(disks("spec.meta", names.meta(), meta.size(), meta.storageClassName()));
    if (ManagedServices.runsStorage(warehouse)) {
      ManagedStorage storage = ManagedServices.storage(warehouse);
      disks.add(
          disks(
              "spec.storage.managed", names.storage(), storage.size(), storage.storageClassName()));
    }
    if (ManagedServices.runsDatabase(warehouse)) {
      ManagedService database = ManagedServices.database(warehouse);
      disks.add(
          disks(
              "spec.database.managed",
              names.database(),
              database.size(),
              database.storageClassName()));
    }
    ManagedService redis = ManagedServices.redis(warehouse);
    if (redis != null) {
      disks.add(disks("spec.redis.managed", names.redis(), redis.size(), redis.storageClassName()));
    }
    ManagedService search = ManagedServices.search(warehouse);
    if (search != null) {
      disks.add(
          disks("spec.search.managed", names.search(), search.size(), search.storageClassName()));
    }
    return disks;
  }

  private static ClaimedDisks disks(
      String path, String set, String size, @Nullable String storageClass) {
    return new ClaimedDisks(path, set, Claims.ofData(WarehouseNames.DATA, size, storageClass));
  }
}
