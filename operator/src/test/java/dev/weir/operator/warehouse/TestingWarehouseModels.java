package dev.weir.operator.warehouse;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.config.OperatorConfig;
import java.util.List;

/** Creates Warehouse models for tests. */
public final class TestingWarehouseModels {
  private TestingWarehouseModels() {}

  /** Creates a model with the minimum number of worker pods. */
  public static WarehouseModel of(
      Warehouse warehouse,
      OperatorConfig config,
      String defaultCluster,
      List<String> clusters,
      int metaReplicas,
      boolean metaFounded) {
    return new WarehouseModel(
        warehouse,
        config,
        defaultCluster,
        clusters,
        metaReplicas,
        metaFounded,
        WarehouseModel.workersMin(warehouse));
  }
}
