package dev.weir.operator.warehouse;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseComponentStatus;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.operator.component.WarehouseNames;
import java.util.List;

/** Determines whether a Warehouse serves requests, possibly with fewer pods than desired. */
public final class WarehouseAvailability {
  private static final List<String> NEEDED =
      List.of(WarehouseNames.META, WarehouseNames.GATEWAY, WarehouseNames.WEB);

  private WarehouseAvailability() {}

  /** Returns whether the status shows a ready pod for every component on the request path. */
  public static boolean isServing(Warehouse warehouse) {
    WarehouseStatus status = warehouse.getStatus();
    return status != null
        && NEEDED.stream()
            .allMatch(
                needed ->
                    status.parts().stream()
                        .filter(component -> component.name().equals(needed))
                        .mapToInt(WarehouseComponentStatus::readyReplicas)
                        .anyMatch(ready -> ready > 0));
  }
}
