package dev.weir.operator.compute;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.apply.WarehouseSettingsFactory;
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
    FieldEffects.assertEveryFieldActs(ComputeCluster.class, BASE, this::effectsOfEitherEngine);
  }

  @Test
  void shouldActOnOrRefuseEveryFieldOfATrinoCluster() {
    FieldEffects.assertEveryFieldActs(
        ComputeCluster.class, BASE + "\nengine: Trino", this::effects);
  }

  @Test
  void shouldFindTheFieldsThatNothingReads() {
    assertThatThrownBy(
            () -> FieldEffects.assertEveryFieldActs(ComputeCluster.class, BASE, this::objects))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("spec.limits.queueMax", "spec.autoscaling.suspendAfter");
  }

  /** The schema refuses Trino's own fields in a native cluster, so they need no effect there. */
  private Object effectsOfEitherEngine(ComputeCluster cluster) {
    return List.of(
        effects(cluster), cluster.getSpec().trinoOrDefault(), cluster.getSpec().trinoProperties());
  }

  private Object effects(ComputeCluster cluster) {
    Autoscaling autoscaling = cluster.getSpec().autoscaling();
    return List.of(
        objects(cluster),
        WarehouseSettingsFactory.standalone(warehouse, List.of(cluster)),
        TrinoProblems.find(cluster, warehouse),
        autoscaling == null ? List.of() : TestingDecisions.nodes(autoscaling),
        autoscaling == null ? List.of() : TestingDecisions.standby(autoscaling));
  }

  private Object objects(ComputeCluster cluster) {
    int replicas = ComputeClusterReconciler.replicas(cluster, null);
    return cluster.getSpec().runsTrino()
        ? TrinoObjectsTest.objects(cluster, warehouse, replicas)
        : ComputeObjects.of(
            new ComputeModel(cluster, warehouse, TestingConfig.withoutLeaderElection(), replicas));
  }
}
