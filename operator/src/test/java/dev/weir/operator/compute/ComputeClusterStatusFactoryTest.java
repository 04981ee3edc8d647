package dev.weir.operator.compute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterStatus;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.GoldenYaml;
import dev.weir.operator.TestingConfig;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.diagnosis.Finding;
import dev.weir.operator.scaling.AggregateDemand;
import dev.weir.operator.scaling.ScalingResult;
import dev.weir.operator.scaling.StandbyState;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ComputeClusterStatusFactoryTest {
  private final ComputeCluster cluster =
      GoldenYaml.in("computecluster", "replicas", ComputeCluster.class);
  private final Warehouse warehouse = GoldenYaml.in("warehouse", "development", Warehouse.class);
  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private @Nullable Finding cause;
  private @Nullable String image;
  private @Nullable StandbyState standby;
  private ObservedObjects observed = ObservedObjects.of(List.of());

  @Test
  void shouldStayReadyWhileScaling() {
    rollOut(0);

    assertThat(List.of(scale(1, 0), scale(1, 0), scale(1, 1)))
        .containsExactly("True Scaling", "True Scaling", "True AsSpecified");
    now = now.plus(Duration.ofHours(1));
    assertThat(List.of(scale(2, 1), scale(2, 2), scale(1, 2), scale(0, 1), scale(0, 0)))
        .containsExactly(
            "True Scaling", "True AsSpecified", "True Scaling", "True Scaling", "True Idle");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void shouldStayReadyWhenScalingFromStandby(int nodes) {
    rollOut(1);
    standby = new StandbyState(true, null);
    assertThat(scale(1, 1)).isEqualTo("True Standby");

    standby = StandbyState.INACTIVE;

    assertThat(scale(nodes, 1)).isEqualTo("True Scaling");
  }

  @ParameterizedTest
  @EnumSource(names = {"CRASH_LOOP", "IMAGE_PULL_FAILED"})
  void shouldBeUnreadyFromAFailedScalingStepUntilItCompletes(Reason reason) {
    rollOut(1);
    assertThat(scale(2, 1)).isEqualTo("True Scaling");

    cause = new Finding(reason, "a pod cannot start");
    assertThat(scale(2, 1)).isEqualTo("False " + reason.text());

    cause = null;
    assertThat(List.of(scale(2, 1), scale(2, 2)))
        .containsExactly("False Progressing", "True AsSpecified");
  }

  @Test
  void shouldBeUnreadyIfResumingTakesTooLong() {
    rollOut(0);
    assertThat(scale(1, 0)).isEqualTo("True Scaling");

    now = now.plus(Duration.ofMinutes(2));

    assertThat(scale(1, 0)).isEqualTo("False Progressing");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldWaitForANewVolumeOnlyForALimitedTime(int nodes) {
    rollOut(nodes);
    now = now.plus(Duration.ofHours(1));
    cause = new Finding(Reason.VOLUME_PENDING, "a claim waits for a volume", true);
    assertThat(List.of(scale(nodes + 1, nodes), scale(nodes + 1, nodes)))
        .containsOnly("True Scaling");

    now = now.plus(Duration.ofMinutes(2));

    assertThat(scale(nodes + 1, nodes)).isEqualTo("False VolumePending");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldWaitForAKubernetesNodeOnlyForALimitedTime(int nodes) {
    rollOut(nodes);
    now = now.plus(Duration.ofHours(1));
    cause = new Finding(Reason.UNSCHEDULABLE, "a pod cannot be scheduled");
    assertThat(List.of(scale(nodes + 1, nodes), scale(nodes + 1, nodes)))
        .containsOnly("True Scaling");

    now = now.plus(Duration.ofMinutes(2));

    assertThat(scale(nodes + 1, nodes)).isEqualTo("False Unschedulable");
  }

  @Test
  void shouldBeUnreadyIfANodeIsLost() {
    rollOut(1);

    assertThat(scale(1, 0)).isEqualTo("False Progressing");
  }

  @Test
  void shouldBeUnreadyUntilANewGenerationIsRolledOut() {
    rollOut(1);

    cluster.getMetadata().setGeneration(2L);

    assertThat(List.of(scale(2, 1), scale(3, 2), scale(3, 3)))
        .containsExactly("False Progressing", "False Progressing", "True AsSpecified");
  }

  @Test
  void shouldBeUnreadyIfTheWarehouseChangesThePodsDuringAScalingStep() {
    rollOut(1);

    image = "weir:next";

    assertThat(scale(2, 1)).startsWith("False");
  }

  private void rollOut(int nodes) {
    cluster.getMetadata().setGeneration(1L);
    assertThat(scale(1, 0)).isEqualTo("False Progressing");
    assertThat(scale(nodes, nodes)).startsWith("True");
  }

  /** Reconciles a decision of the autoscaler, and returns the status and reason of Ready. */
  private String scale(int desired, int ready) {
    ComputeModel model =
        new ComputeModel(cluster, warehouse, TestingConfig.withoutLeaderElection(), desired);
    Deployment nodes = (Deployment) ComputeObjects.of(model).getLast();
    if (image != null) {
      nodes.getSpec().getTemplate().getSpec().getContainers().getFirst().setImage(image);
    }
    int pods = Math.max(desired, ready);
    nodes.setStatus(
        new DeploymentStatusBuilder()
            .withReplicas(pods)
            .withUpdatedReplicas(pods)
            .withReadyReplicas(ready)
            .build());
    ObservedObjects applied = ObservedObjects.of(List.of(nodes));
    cluster.setStatus(
        new ComputeClusterStatusFactory(cluster, now)
            .applied(
                new ComputeWorkloads(cluster, applied),
                observed,
                warehouse,
                new ScalingResult(desired, null, null, Duration.ZERO),
                queried(0),
                cause,
                standby));
    observed = applied;
    List<Condition> conditions = cluster.getStatus().conditions();
    assertThat(Conditions.isTrue(conditions, ConditionType.RECONCILING))
        .isNotEqualTo(Conditions.isTrue(conditions, ConditionType.READY));
    return conditions.getFirst().status() + " " + conditions.getFirst().reason();
  }

  @Test
  void shouldChangeTheLastQueryTimeOnlyForALaterQuery() {
    cluster.getMetadata().setGeneration(1L);
    cluster.setStatus(status(queried(1)));
    AggregateDemand silent = new AggregateDemand(0, 0, Duration.ZERO, null, false);
    AggregateDemand restarted = new AggregateDemand(0, 0, Duration.ofSeconds(1), null, true);

    assertThat(List.of(queried(1).plus(silent), restarted.plus(queried(1)), queried(2), restarted))
        .map(demand -> status(demand).lastQueryTime())
        .containsOnly("2026-01-01T11:00:00Z");
    assertThat(status(queried(1).plus(queried(0)).plus(silent)).lastQueryTime())
        .isEqualTo("2026-01-01T12:00:00Z");
  }

  private static AggregateDemand queried(int hoursAgo) {
    return new AggregateDemand(0, 0, Duration.ofHours(hoursAgo), Duration.ofHours(hoursAgo), true);
  }

  private ComputeClusterStatus status(AggregateDemand demand) {
    ComputeModel model =
        new ComputeModel(cluster, warehouse, TestingConfig.withoutLeaderElection(), 1);
    ComputeWorkloads workloads =
        new ComputeWorkloads(cluster, ObservedObjects.of(ComputeObjects.of(model)));
    return new ComputeClusterStatusFactory(cluster, now)
        .applied(workloads, workloads.objects(), warehouse, null, demand, null, null);
  }
}
