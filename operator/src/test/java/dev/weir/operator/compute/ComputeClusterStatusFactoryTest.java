package dev.weir.operator.compute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.GoldenYaml;
import dev.weir.operator.TestingConfig;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.scaling.AggregateDemand;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComputeClusterStatusFactoryTest {
  private final ComputeCluster cluster =
      GoldenYaml.in("computecluster", "replicas", ComputeCluster.class);
  private final Warehouse warehouse = GoldenYaml.in("warehouse", "development", Warehouse.class);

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
    return new ComputeClusterStatusFactory(cluster, Instant.parse("2026-01-01T12:00:00Z"))
        .applied(workloads, warehouse, null, demand, null);
  }
}
