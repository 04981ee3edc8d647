package dev.weir.web.compute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.web.api.compute.ClusterState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayLoadTest {
  private static GatewayReport.ClusterShare share(int nodes, int running, int queued) {
    return new GatewayReport.ClusterShare("etl", false, false, nodes, running, queued, 8);
  }

  private static GatewayReport report(GatewayReport.ClusterShare share) {
    return new GatewayReport(null, List.of(share), List.of(), false, null);
  }

  @Test
  void shouldAddUpTheQueriesOfGatewaysButNotTheirNodes() {
    GatewayLoad load =
        new GatewayLoad(
            List.of(
                report(share(2, 3, 1)),
                report(share(2, 4, 5)),
                GatewayReport.failed("runs another version")));

    assertThat(load.clusters()).containsExactly(share(2, 7, 6));
    assertThat(load.responding()).isEqualTo(2);
    assertThat(load.warnings()).singleElement().asString().contains("another version");
    assertThat(new GatewayLoad(List.of()).warnings())
        .singleElement()
        .asString()
        .contains("No gateway");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 5, true, false, RUNNING",
    "0, 1, false, false, WAITING",
    "0, 0, true, false, DRAINING",
    "0, 0, false, false, SUSPENDED",
    "0, 0, false, true, UNAVAILABLE"
  })
  void shouldDeriveTheStateOfACluster(
      int nodes, int queued, boolean leased, boolean standalone, ClusterState expected) {
    List<ComputeNode> leases = leased ? List.of(ComputeNode.getDefaultInstance()) : List.of();

    assertThat(ComputeService.state(share(nodes, 0, queued), leases, standalone))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, STANDBY", "1, RUNNING"})
  void shouldShowStandbyUntilAQueryArrives(int running, ClusterState expected) {
    List<ComputeNode> leases = List.of(ComputeNode.newBuilder().setStandby(true).build());

    assertThat(ComputeService.state(share(1, running, 0), leases, false)).isEqualTo(expected);
  }
}
