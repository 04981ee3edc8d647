package dev.weir.operator.warehouse.desired;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.config.OperatorConfig;

/** Creates Warehouse models for tests. */
public final class TestingWarehouseModels {
  private TestingWarehouseModels() {}

  /** Creates a model with the minimum number of worker pods. */
  public static WarehouseModel of(
      Warehouse warehouse, OperatorConfig config, int metaReplicas, boolean metaFounded) {
    return new WarehouseModel(
        warehouse, config, metaReplicas, metaFounded, WarehouseModel.workersMin(warehouse));
  }
}
