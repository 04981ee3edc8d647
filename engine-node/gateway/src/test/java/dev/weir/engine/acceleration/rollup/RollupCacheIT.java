package dev.weir.engine.acceleration.rollup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.engine.analyzer.function.Rounding;
import dev.weir.engine.testing.TestingBucket;
import dev.weir.engine.testing.TestingDeletes;
import dev.weir.engine.testing.TestingEngine;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how rollups are built, refreshed and discarded. */
@Timeout(180)
class RollupCacheIT {
  private static final String SUMS =
      "SELECT k, count(*), sum(v), avg(v) FROM t WHERE f < 3 GROUP BY k ORDER BY k";
  private static final String MAXIMA =
      "SELECT k, max(v), sum(v::DOUBLE) FROM t GROUP BY k ORDER BY k";
  private static final String TOTAL = "SELECT count(*), sum(id) FROM t";

  @TempDir Path root;
  private TestingRollupNode node;

  private void start(int rows, UnaryOperator<EngineConfig.Caches> sizes) throws IOException {
    node =
        new TestingRollupNode(
            root,
            new TestingIcebergWarehouse(root),
            caches -> sizes.apply(caches.withRollupRowsMin(1_000)));
    node.execute(
        "CREATE TABLE t (id BIGINT PRIMARY KEY, k INT, f INT, v BIGINT)",
        "INSERT INTO t SELECT range, range % 50, range % 7, range FROM range(" + rows + ")");
  }

  @AfterEach
  void stop() throws IOException {
    node.close();
  }

  @Test
  void shouldServeEachCommitFromStoredPartialsAndItsChanges() throws IOException {
    start(150_000, caches -> caches);
    List.of(SUMS, MAXIMA, TOTAL).forEach(node::build);

    // The sum exceeds a BIGINT, and a DOUBLE would round it.
    node.execute(
        "INSERT INTO t VALUES (-1, NULL, 0, 9223372036854775807), (-2, NULL, 0, 9223372036854775806)");
    node.verifyServed(SUMS, MAXIMA, TOTAL);
    node.execute("DELETE FROM t WHERE id = -1");
    node.verifyServed(SUMS, MAXIMA, TOTAL);
    // One group loses all its rows, and another all its values.
    node.execute("DELETE FROM t WHERE k = 7", "UPDATE t SET v = NULL WHERE k = 8");
    node.verifyServed(SUMS, TOTAL);
    node.execute("UPDATE t SET k = 99 WHERE id % 10007 = 0");
    node.verifyServed(SUMS, TOTAL);

    assertThat(node.metric("builds_total")).isEqualTo(3);
    assertThat(node.verify(MAXIMA)).isEqualTo(Refusal.CHANGED.toUse());
    node.verify(MAXIMA);
    node.awaitIdle();
    node.verifyServed(MAXIMA);
    assertThat(node.metric("discards_total")).isZero();
  }

  @Test
  void shouldMergeTheChangesOfManyCommitsAndRestoreDeletedRows() throws IOException {
    start(20_000, caches -> caches);
    node.build(SUMS);
    var catalog = node.node().warehouse().meta().catalog();
    long first = catalog.loadTable(TestingIcebergWarehouse.id("t")).currentSnapshot().snapshotId();

    for (int i = 0; i < 8; i++) {
      node.execute("UPDATE t SET v = -v WHERE id = " + (i + 1) * 7);
      node.verifyServed(SUMS);
    }
    node.awaitIdle();

    node.verifyServed(SUMS);
    assertThat(node.files()).as("9 parts, 1 total and 4 sets of deleted rows").hasSize(14);
    catalog.loadTable(TestingIcebergWarehouse.id("t")).manageSnapshots().rollbackTo(first).commit();
    node.execute("DELETE FROM t WHERE id BETWEEN 700 AND 720");
    node.verifyServed(SUMS);
  }

  @Test
  void shouldReadNoCoveredDataFileAndLetNoStatementReadARollup() throws IOException {
    start(2_000, caches -> caches);
    node.build(TOTAL);
    try (Stream<Path> files = Files.walk(node.node().warehouse().folder())) {
      List<Path> data = files.filter(file -> file.toString().endsWith(".parquet")).toList();
      assertThat(data).hasSize(1);
      Files.delete(data.getFirst());
    }

    assertThat(TestingNode.json(node.node().run(TOTAL))).contains("2000,", "1999000");
    String path = SqlText.string(node.files().getFirst().toString());
    for (String from : List.of(path, "read_parquet(" + path + ")")) {
      assertThatThrownBy(() -> TestingNode.json(node.node().run("SELECT * FROM " + from)))
          .isInstanceOf(WeirException.class);
    }
  }

  @Test
  @Tag("long")
  void shouldBuildAndSubtractFromTheCachedColumnsOfABucket() throws Exception {
    try (TestingBucket bucket = TestingBucket.start()) {
      node =
          new TestingRollupNode(
              root,
              new TestingIcebergWarehouse(root, bucket.store()),
              caches -> caches.withRollupRowsMin(0));
      node.execute(
          "CREATE TABLE t PRIMARY KEY (id) AS SELECT range AS id, range % 50 AS k, range % 7 AS f, range AS v, md5(range::VARCHAR) AS unused FROM range(130000)");
      node.verifyServed(SUMS, TOTAL);

      node.execute("UPDATE t SET v = 0 WHERE id IN (7, 126000)");

      node.verifyServed(SUMS, TOTAL);
      assertThat(node.metric("refreshes_total")).isEqualTo(2);
    }
  }

  @Test
  void shouldAbandonRollupsWithTooManyGroups() throws IOException {
    start(150_000, caches -> caches);

    // The sample reveals the first key, but the second has its values at the end of the table.
    for (String key : List.of("v", "greatest(v, 100000)")) {
      String sql = "SELECT " + key + ", count(*) FROM t GROUP BY 1 ORDER BY 1 DESC LIMIT 3";
      node.build(sql);
      node.build(sql);
      assertThat(node.verify(sql)).isEqualTo(Refusal.TOO_MANY_GROUPS.toUse());
    }

    assertThat(node.metric("discards_total")).isEqualTo(2);
    assertThat(node.files()).isEmpty();
  }

  @Test
  void shouldNotHideTheWarningOfARoundedProduct() throws IOException {
    start(2_000, caches -> caches);
    String sql =
        "SELECT k, sum(pg_op_multiply(greatest(v, 0)::DECIMAL(18, 10) - least(v, 0) * 0.0000000001, 0.1234567891)) FROM t GROUP BY k ORDER BY k";
    node.build(sql);
    node.verifyServed(sql);

    node.execute("INSERT INTO t VALUES (-1, 0, 0, -1234567891)");

    assertThat(node.node().run(sql).status().warnings())
        .containsExactly(Rounding.PRODUCT.warning());
    assertThat(node.verify(sql)).isEqualTo(Refusal.BUILD_FAILED.toUse());
  }

  @Test
  void shouldBuildARollupWhoseKeyRepeatsOnlyAfterTheFirstSample() throws IOException {
    start(150_000, caches -> caches);
    String sql = "SELECT v % 4000 - v % 4, count(*) FROM t GROUP BY 1 ORDER BY 1 LIMIT 3";

    node.build(sql);

    node.verifyServed(sql);
  }

  @Test
  void shouldDiscardADamagedRollupAndBuildItAgain() throws IOException {
    start(2_000, caches -> caches);
    node.build(SUMS);
    node.verifyServed(SUMS, SUMS);
    for (Path file : node.files()) {
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length / 3] ^= 1;
      Files.write(file, bytes);
    }

    assertThat(node.verify(SUMS)).isEqualTo(Refusal.DAMAGED.toUse());
    node.verify(SUMS);
    node.awaitIdle();
    node.verifyServed(SUMS);
  }

  @Test
  void shouldSurviveLeftoversOfAKilledBuildAndAnUnwritableDisk() throws IOException {
    Path directory = Files.createDirectories(TestingRollupNode.directoryOf(root));
    Files.writeString(directory.resolve("incomplete.parquet"), "PAR1");
    start(2_000, caches -> caches);
    assertThat(node.files()).isEmpty();

    Files.delete(directory);
    Files.createFile(directory);
    node.build(SUMS);
    assertThat(node.verify(SUMS)).isEqualTo(Refusal.BUILD_FAILED.toUse());
    assertThat(node.metric("bytes")).isZero();

    Files.delete(directory);
    node.build(TOTAL);
    node.verifyServed(TOTAL);
  }

  @Test
  void shouldEvictTheLeastRecentlyUsedRollupsOnAFullDisk() throws IOException {
    // If the whole disk must stay free, a cache gets a twentieth of its size.
    start(
        9_000,
        caches -> caches.withRollupRowsMin(0).withRollupBytesMax(20 * 6_000).withDiskFreeShare(1));

    for (int i = 1; i <= 8; i++) {
      node.verifyServed(TOTAL, "SELECT max(v + " + i + ") FROM t GROUP BY k ORDER BY 1");
      assertThat(node.metric("bytes")).isLessThanOrEqualTo(6_000);
    }

    assertThat(node.metric("builds_total")).isEqualTo(9);
    assertThat(node.metric("entries")).isBetween(2L, 8L);
    assertThat(node.verify("SELECT v, count(*) FROM t GROUP BY v ORDER BY v LIMIT 1"))
        .isEqualTo(Refusal.NO_SPACE.toUse());
    assertThat(node.files().stream().mapToLong(file -> file.toFile().length()).sum())
        .isEqualTo(node.metric("bytes"));
  }

  @Test
  @Tag("long")
  void shouldAbandonABuildThatOutgrowsTheCache() throws IOException {
    // Given a slow build that, unless it is stopped, fails at its last rows for another reason
    start(120_000, caches -> caches.withRollupBytesMax(10_000));
    String sql =
        "SELECT max(sha256(repeat((v * 17920)::INT::VARCHAR, 3000))) FROM t WHERE k = 0 AND f = 0";
    for (int i = 0; i < BuildBackoff.BUILD_SCANS; i++) {
      node.verify(sql);
    }

    // When its file outgrows the cache
    while (node.files().isEmpty() && node.metric("pending") > 0) {
      LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
    }
    Files.write(node.files().getFirst(), new byte[20_000]);
    node.awaitIdle();

    assertThat(node.verify(sql)).isEqualTo(Refusal.NO_SPACE.toUse());
    assertThat(node.files()).isEmpty();
  }

  @Test
  void shouldRunTheStatementUnchangedIfTheBuildOrTheRewriteFails() throws IOException {
    start(2_000, caches -> caches.withRollupRowsMin(0));

    assertThat(node.verify("SELECT sum(v::TINYINT) FROM t WHERE v < 100"))
        .isEqualTo(Refusal.BUILD_FAILED.toUse());
    assertThatThrownBy(() -> TestingNode.json(node.node().run("SELECT sum(v)::TINYINT FROM t")))
        .hasMessageContaining("out of range")
        .hasMessageNotContaining("_weir_r");
  }

  @Test
  void shouldFollowJoinedTablesSchemasAndPolicies() throws IOException {
    start(2_000, caches -> caches.withRollupRowsMin(0));
    node.execute(
        "CREATE TABLE d PRIMARY KEY (id) AS SELECT range::INT AS id, range % 3 AS kind FROM range(40)");
    String sql =
        "SELECT kind, count(*), sum(v) FROM t LEFT JOIN d ON t.k = d.id GROUP BY kind ORDER BY kind";
    node.verifyServed(sql);

    node.execute("UPDATE d SET kind = 9 WHERE id = 1");
    node.verifyServed(sql);
    Policy filtered =
        Policy.newBuilder()
            .addPrivileges(Privilege.SELECT)
            .addRowFilters("f = 1")
            .setHash("f")
            .build();
    node.node().warehouse().meta().grant("ada", "default.t", filtered);
    node.node()
        .warehouse()
        .meta()
        .grant("ada", "default.d", filtered.toBuilder().clearRowFilters().setHash("all").build());
    assertThat(TestingNode.json(node.node().run("SELECT count(*) FROM t"))).isEqualTo("[[286]]");
    node.verify(sql);
    node.execute("DELETE FROM t WHERE id < 20");
    node.verify(sql);
    node.execute("ALTER TABLE t DROP COLUMN v", "ALTER TABLE t ADD COLUMN v BIGINT");
    node.verify(sql);

    assertThat(node.metric("hits_total")).isEqualTo(6);
  }

  @Test
  void shouldBackOffWhileCommitsToAJoinedTableOutdateEachBuild() throws IOException {
    start(2_000, caches -> caches);
    node.execute("CREATE TABLE d AS SELECT range::INT AS id FROM range(50)");

    for (int commit = 0; commit < 3; commit++) {
      node.execute("INSERT INTO d VALUES (-1)");
      node.build("SELECT sum(v) FROM t JOIN d ON t.k = d.id");
    }

    assertThat(node.metric("builds_total")).isEqualTo(1);
  }

  @Test
  void shouldRunTheStatementUnchangedIfTheRewriteDoesNotBind() throws IOException {
    start(100, caches -> caches.withRollupRowsMin(0));

    node.verifyServed("SELECT x, count(*) FROM (SELECT k AS x FROM t) GROUP BY 1 ORDER BY 1");
    assertThat(
            node.verify(
                "SELECT unnamed_subquery.x, count(*) FROM (SELECT k AS x FROM t) GROUP BY 1 ORDER BY 1"))
        .isEqualTo(Refusal.REWRITE_FAILED.toUse());
  }

  @Test
  void shouldCountARefreshInTheStatisticsOfItsQuery() throws IOException {
    start(2_000, caches -> caches);
    node.build(TOTAL);
    node.execute("INSERT INTO t (id) FROM range(2000, 3000)");

    var stats = node.node().run(TestingEngine.uncached(TOTAL)).status().stats();

    assertThat(stats.rollup().used()).isTrue();
    assertThat(stats.rowsRead()).isBetween(1_000L, 1_999L);
  }

  @Test
  void shouldGiveARowFilterTheSearchPath() throws IOException {
    start(100, caches -> caches.withRollupRowsMin(0));
    Policy filtered =
        Policy.newBuilder()
            .addPrivileges(Privilege.SELECT)
            .addRowFilters("current_schema() = 'main'")
            .setHash("path")
            .build();
    node.node().warehouse().meta().grant("ada", "default.t", filtered);

    node.verify(TOTAL);

    assertThat(node.metric("builds_total")).isZero();
  }

  @Test
  void shouldSubtractEqualityDeletesOnceAndOnlyFromOlderRows() throws IOException {
    start(2_000, caches -> caches.withRollupRowsMin(0));
    TestingDeletes deletes = new TestingDeletes(node.node().warehouse(), root);
    node.verifyServed(SUMS);

    deletes.byValue("t", List.of(2), "VALUES (7)");
    node.verifyServed(SUMS);
    deletes.byValue("t", List.of(1), "VALUES (7::BIGINT), (8)");
    node.execute("INSERT INTO t VALUES (7, 7, 0, NULL)");
    node.verifyServed(SUMS);

    assertThat(node.metric("refreshes_total")).isEqualTo(2);
  }

  @Test
  void shouldServeConcurrentQueriesWhileRowsAreUpdated() throws Exception {
    start(2_000, caches -> caches);
    node.build(TOTAL);
    String expected = TestingNode.json(node.node().run(TOTAL));

    try (ExecutorService threads = Executors.newFixedThreadPool(3)) {
      List<Future<String>> results = new ArrayList<>();
      for (int commit = 0; commit < 4; commit++) {
        node.execute("UPDATE t SET v = v + 1 WHERE id % 500 <= " + commit);
        for (int i = 0; i < 6; i++) {
          results.add(
              threads.submit(
                  () -> TestingNode.json(node.node().run(TestingEngine.uncached(TOTAL)))));
        }
      }
      for (Future<String> result : results) {
        assertThat(result.get()).isEqualTo(expected);
      }
    }

    assertThat(node.metric("refreshes_total")).isPositive();
    assertThat(node.metric("discards_total")).isZero();
  }

  @Test
  void shouldKeepARollupDespiteManyOtherShapes() throws IOException {
    start(2_000, caches -> caches);
    node.build(SUMS);

    for (int i = 0; i < 20; i++) {
      assertThat(
              TestingNode.json(
                  node.node().run(TestingEngine.uncached("SELECT min(v + " + i + ") FROM t"))))
          .isEqualTo("[[" + i + "]]");
    }

    node.verifyServed(SUMS);
    assertThat(node.metric("builds_total")).isEqualTo(1);
  }
}
