package dev.weir.operator.compute;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.client.apply.WarehouseSettingsFactory;
import dev.weir.crds.cluster.Autoscaling;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.FieldEffects;
import dev.weir.operator.GoldenYaml;
import dev.weir.operator.TestingConfig;
import dev.weir.operator.scaling.TestingDecisions;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComputeClusterFieldsTest {
  private static final String BASE = "replicas: 1";

  private final Warehouse warehouse = GoldenYaml.in("warehouse", "development", Warehouse.class);

  @Test
  void shouldActOnEveryField() {
    FieldEffects.assertEveryFieldActs(ComputeCluster.class, BASE, this::effects);
  }

  @Test
  void shouldFindTheFieldsThatNothingReads() {
    assertThatThrownBy(
            () -> FieldEffects.assertEveryFieldActs(ComputeCluster.class, BASE, this::objects))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("spec.limits.queueMax", "spec.autoscaling.suspendAfter");
  }

  private Object effects(ComputeCluster cluster) {
    Autoscaling autoscaling = cluster.getSpec().autoscaling();
    return List.of(
        objects(cluster),
        WarehouseSettingsFactory.of(warehouse, List.of(cluster)),
        autoscaling == null ? List.of() : TestingDecisions.nodes(autoscaling));
  }

  private Object objects(ComputeCluster cluster) {
    int replicas = ComputeClusterReconciler.replicas(cluster, null);
    return ComputeObjects.of(
        new ComputeModel(cluster, warehouse, TestingConfig.withoutLeaderElection(), replicas));
  }
}
