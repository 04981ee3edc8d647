package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import dev.weir.engine.ComputeNode;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests compute nodes that prefetch tables to their disk cache before the first query. */
@Timeout(300)
class ClusterWarmIT {
  /**
   * The longest node lease that the meta service grants. It is also used as the renewal interval,
   * so that the node renews only once during a test.
   */
  private static final int ONCE_MILLIS = 60_000;

  @TempDir Path root;
  private TestingCluster cluster;
  private final CollectorRegistry metrics = new CollectorRegistry();

  @BeforeEach
  void start() throws Exception {
    cluster = new TestingCluster(root);
    cluster.run(
        "CREATE TABLE wide PRIMARY KEY (id) AS SELECT range AS id, hash(range) AS h,"
            + " hash(range + 1) AS i FROM range(300000)");
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  private double metric(String name) {
    return metrics.getSampleValue(name);
  }

  @Test
  void shouldPrefetchAllDataBeforeTheFirstQueryAndAfterCommits() throws Exception {
    try (ComputeNode ignored = cluster.compute("a", FileCacheStrategy.LOAD_ALL, metrics)) {
      await(() -> metric("weir_warm_tables_total") == 1);
      double fetched = metric("weir_file_cache_fetched_bytes_total");

      assertThat(json(cluster.run("SELECT count(*), count(DISTINCT h % 10) FROM wide WHERE i > 0")))
          .isEqualTo("[[300000,10]]");
      assertThat(metric("weir_file_cache_fetched_bytes_total")).isEqualTo(fetched);

      cluster.run("CREATE TABLE late PRIMARY KEY (id) AS SELECT range AS id FROM range(10)");
      await(() -> metric("weir_warm_tables_total") == 2);
    }
  }

  @Test
  void shouldFetchFilesFromThePreviousOwnerNode() throws Exception {
    String sql = "SELECT count(*), count(DISTINCT h % 10) FROM wide WHERE i > ";
    // Make the node renew its lease only once. The test can then tell the meta service that the
    // node is leaving, without a later renewal undoing that.
    ComputeConfig once =
        new ComputeConfig(
            "a",
            "127.0.0.1",
            "127.0.0.1",
            0,
            ONCE_MILLIS,
            ONCE_MILLIS,
            60_000,
            FileCacheStrategy.LOAD_ON_DEMAND,
            null);
    try (ComputeNode first = cluster.compute(once, TestingCluster.TOKEN, new CollectorRegistry())) {
      assertThat(json(cluster.run(sql + "0"))).isEqualTo("[[300000,10]]");
      var unused =
          cluster
              .meta()
              .renewNode(
                  RenewNodeRequest.newBuilder()
                      .setNode(
                          dev.weir.contracts.meta.v1.ComputeNode.newBuilder()
                              .setId("a")
                              .setVersion(VersionCheck.VERSION)
                              .setCluster("default")
                              .setHost("127.0.0.1")
                              .setPort(first.port()))
                      .setTtlMillis(ONCE_MILLIS)
                      .build());

      // A new node should copy cached files from the first node. On a busy machine the first node
      // may respond too late and be skipped for a while, so retry with another new node.
      int least = 0;
      double came = 0;
      for (int number = 0; came == 0; number++) {
        CollectorRegistry own = new CollectorRegistry();
        try (ComputeNode ignored =
            cluster.compute("b" + number, FileCacheStrategy.LOAD_ON_DEMAND, own)) {
          // Queries still go to the first node until the gateway has discovered the new one.
          while (own.getSampleValue("weir_file_cache_bytes") == 0) {
            assertThat(json(cluster.run(sql + ++least))).isEqualTo("[[300000,10]]");
          }
          came = own.getSampleValue("weir_file_cache_neighbour_bytes_total");
        }
      }
    }
  }

  @Test
  void shouldPrefetchOnlyIndexes() throws Exception {
    try (ComputeNode ignored = cluster.compute("a", FileCacheStrategy.LOAD_INDEXES, metrics)) {
      await(() -> metric("weir_warm_tables_total") == 1);

      assertThat(metric("weir_file_cache_bytes")).isPositive().isLessThan(100_000);
    }
  }
}
