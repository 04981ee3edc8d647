package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static dev.weir.server.testing.TestingQueryRunner.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.stream.maintenance.MaintenanceConfig;
import dev.weir.engine.stream.maintenance.StreamMaintenance;
import dev.weir.server.testing.TestingQueryRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Maintains a table with frequent commits on compute nodes, beside its readers. */
@Tag("long")
@Timeout(300)
class ClusterMaintenanceIT {
  private static final Duration SHORT = Duration.ofMillis(50);
  private static final int COMMITS = 60;

  /** Deletes the files of a snapshot as early as the holds allow. */
  private static final MaintenanceConfig EAGER =
      new MaintenanceConfig(
          SHORT,
          Duration.ofSeconds(3),
          SHORT,
          Duration.ZERO,
          SHORT,
          Duration.ofSeconds(5),
          3,
          Duration.ZERO);

  @TempDir Path root;
  private TestingCluster cluster;
  private StreamMaintenance maintenance;
  private int commits;

  @BeforeEach
  void start() throws Exception {
    cluster = new TestingCluster(root);
    maintenance = cluster.maintenance(EAGER);
    cluster.run("CREATE TABLE t (id BIGINT PRIMARY KEY, n BIGINT) WITH (commit_interval = '1s')");
    cluster.run("INSERT INTO t VALUES (-1, 0)");
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  private void commit() {
    commits++;
    cluster.run("INSERT OR REPLACE INTO t VALUES (0, %1$d), (%1$d, %1$d)".formatted(commits));
    maintenance.afterCommit(TableIdentifier.of("default", "t"), null);
  }

  private long count(String sql) {
    return cluster.run(sql).status().stats().rowsReturned();
  }

  private boolean hasSnapshot(String id) {
    return json(cluster.run("SHOW SNAPSHOTS FROM t")).contains("[" + id + ",");
  }

  /** Commits until a snapshot that follows all holds has been removed. */
  private void commitUntilThinned() {
    Instant afterHolds = Instant.now().plusSeconds(7);
    List<String> later = new ArrayList<>();
    while (later.stream().allMatch(this::hasSnapshot)) {
      commit();
      if (Instant.now().isAfter(afterHolds) && later.size() < 2) {
        later.add(
            json(cluster.run("SHOW SNAPSHOTS FROM t")).replaceAll(".*\\[(\"?\\d+\"?),.*", "$1"));
      }
    }
  }

  @Test
  void shouldCountAMergeThatFails() throws Exception {
    cluster.run("INSERT INTO t VALUES (-2, 0)");

    maintenance.afterCommit(TableIdentifier.of("default", "t"), "missing");

    await(() -> maintenance.metrics().collect().getFirst().samples.getFirst().value > 0);
  }

  @Test
  void shouldCompactAndThinBesideATransactionAndAQueuedQuery() throws Exception {
    try (ComputeNode first = cluster.compute("a");
        ComputeNode second = cluster.compute("b")) {
      // Given a transaction, and a query for a cluster without nodes
      cluster.store(
          WarehouseSettings.newBuilder()
              .setDefaultCluster("default")
              .addClusters(TestingCluster.definition("default"))
              .addClusters(TestingCluster.definition("other"))
              .build());
      IntStream.range(0, COMMITS).forEach(number -> commit());
      QueryHandle queued =
          cluster
              .gateway()
              .gateway()
              .submit(TestingQueryRunner.request("SELECT count(*) FROM t").withCluster("other"));
      await(() -> !queued.status().stats().tables().isEmpty());
      commitUntilThinned();
      TestingSqlSession session =
          new TestingSqlSession(TestingQueryRunner.ADMIN, List.of(cluster.gateway().gateway()));
      session.run("BEGIN", "UPDATE t SET n = 1 WHERE id = -1");
      String seen = session.rows("SELECT max(n) FROM t");

      // When
      commitUntilThinned();

      // Then
      assertThat(session.rows("SELECT max(n), 1 FROM t")).isEqualTo(seen.replace("]]", ",1]]"));
      session.run("COMMIT");
      try (ComputeNode resumed = cluster.computeOf("other", "c")) {
        assertThat(queued.await().error()).isNull();
        assertThat(json(queued)).isEqualTo("[[" + (COMMITS + 2) + "]]");
      }
      await(() -> !maintenance.isActive());
      assertThat(count("SHOW FILES FROM t")).isLessThanOrEqualTo(2);
      assertThat(json(cluster.run("SELECT count(*), sum(n)::BIGINT FROM t")))
          .isEqualTo("[[%d,%d]]".formatted(commits + 2, 1 + commits + commits * (commits + 1) / 2));
      assertThat(cluster.gateway().demand())
          .allMatch(demand -> demand.running() + demand.queued() == 0);
    }
  }
}
