package dev.weir.operator.warehouse;

import dev.weir.crds.warehouse.PartStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.operator.component.WarehouseNames;
import java.util.List;

/** Determines whether a Warehouse serves requests, possibly with fewer pods than desired. */
public final class Serving {
  private static final List<String> NEEDED =
      List.of(WarehouseNames.META, WarehouseNames.GATEWAY, WarehouseNames.WEB);

  private Serving() {}

  /** Returns whether the status shows a ready pod for every component on the request path. */
  public static boolean of(Warehouse warehouse) {
    WarehouseStatus status = warehouse.getStatus();
    return status != null
        && NEEDED.stream()
            .allMatch(
                needed ->
                    status.parts().stream()
                        .filter(part -> part.name().equals(needed))
                        .mapToInt(PartStatus::readyReplicas)
                        .anyMatch(ready -> ready > 0));
  }
}
