package dev.weir.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.yaml.ResourceParser;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarehouseSettingsFactoryTest {
  private static Object parse(String kind, String name, String spec) {
    String yaml =
        "apiVersion: weir.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: {%s}"
            .formatted(kind, name, spec);
    return ResourceParser.parse("test.yaml", yaml).getFirst().resource();
  }

  private static ComputeCluster cluster(String name, String created, String limits) {
    var cluster =
        (ComputeCluster)
            parse("ComputeCluster", name, "warehouseRef: {name: lake}, limits: {" + limits + "}");
    cluster.getMetadata().setCreationTimestamp(created);
    return cluster;
  }

  @Test
  void shouldConvertEveryLimit() {
    Warehouse warehouse =
        (Warehouse)
            parse(
                "Warehouse",
                "lake",
                "auth: {sessionLifetime: 1h30m}, gateway: {resultCacheBytesMax: 0, transactionIdleTimeout: 90s}");
    ComputeCluster cluster =
        cluster(
            "small",
            "2026-01-01T00:00:00Z",
            "queueMax: 3, concurrentQueriesMax: 2, statementTimeout: 1m30s, memory: 1.5Gi, spill: '0', resultRowsMax: 7");

    assertThat(WarehouseSettingsFactory.of(warehouse, List.of(cluster)))
        .isEqualTo(
            WarehouseSettings.newBuilder()
                .setDefaultCluster("small")
                .setSessionLifetimeMillis(5_400_000)
                .setResultCacheBytesMax(0)
                .setTransactionIdleTimeoutMillis(90_000)
                .setTemporaryTableIdleTimeoutMillis(14_400_000)
                .addClusters(
                    ClusterDefinition.newBuilder()
                        .setName("small")
                        .setQueueMax(3)
                        .setConcurrentQueriesMax(2)
                        .setStatementTimeoutMillis(90_000)
                        .setMemoryBytes(3L << 29)
                        .setSpillBytes(0)
                        .setResultRowsMax(7))
                .build());
  }

  @Test
  void shouldLeaveOmittedLimitsUnsetAndClampHugeOnes() {
    ComputeCluster cluster =
        cluster(
            "a",
            "2026-01-01T00:00:00Z",
            "statementTimeout: 99999999999999999999999h, spill: 999999999999Pi");

    ClusterDefinition definition =
        WarehouseSettingsFactory.of(null, List.of(cluster)).getClusters(0);

    assertThat(definition.getResultRowsMax()).isZero();
    assertThat(definition.hasMemoryBytes()).isFalse();
    assertThat(definition.getStatementTimeoutMillis()).isEqualTo(3_650 * 86_400_000L);
    assertThat(definition.getSpillBytes()).isEqualTo(1L << 50);
  }

  @Test
  void shouldDefaultToTheConfiguredClusterOrElseTheOldest() {
    List<ComputeCluster> clusters =
        List.of(cluster("a", "2026-02-01T00:00:00Z", ""), cluster("b", "2026-01-01T00:00:00Z", ""));
    Warehouse naming =
        (Warehouse) parse("Warehouse", "lake", "defaultComputeClusterRef: {name: a}");

    assertThat(WarehouseSettingsFactory.of(null, clusters).getDefaultCluster()).isEqualTo("b");
    assertThat(WarehouseSettingsFactory.of(naming, clusters).getDefaultCluster()).isEqualTo("a");
    assertThat(WarehouseSettingsFactory.of(null, List.of()).getDefaultCluster())
        .isEqualTo("default");
  }

  @Test
  void shouldLocateTheCoordinatorOfATrinoClusterAndNotDefaultToIt() {
    List<ComputeCluster> clusters =
        List.of(
            (ComputeCluster)
                parse(
                    "ComputeCluster",
                    "a",
                    "warehouseRef: {name: lake}, engine: Trino, trino: {url: 'http://localhost:8080/'}"),
            cluster("b", "2026-02-01T00:00:00Z", ""));

    WarehouseSettings onPods = WarehouseSettingsFactory.of(null, clusters);
    WarehouseSettings standalone = WarehouseSettingsFactory.standalone(null, clusters);

    assertThat(onPods.getDefaultCluster()).isEqualTo("b");
    assertThat(onPods.getClusters(0).getTrino().getUrl())
        .isEqualTo("https://a-trino.default.svc:7443");
    assertThat(onPods.getClusters(1).hasTrino()).isFalse();
    assertThat(standalone.getClusters(0).getTrino().getUrl()).isEqualTo("http://localhost:8080");
  }
}
