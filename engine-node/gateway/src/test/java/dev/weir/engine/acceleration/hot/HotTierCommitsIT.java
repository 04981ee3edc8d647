package dev.weir.engine.acceleration.hot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.testing.TestingWait;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the hot tier with the data files while tables change. */
@Timeout(240)
class HotTierCommitsIT {
  private static final int ROWS = 300_000;
  private static final int KINDS = 7;

  @TempDir static Path folder;
  private static TestingNode reference;

  @BeforeAll
  static void start() throws IOException {
    reference = TestingHotNode.startReference(folder);
  }

  @AfterAll
  static void stop() throws IOException {
    reference.close();
  }

  private static TestingHotNode open(String name) {
    return new TestingHotNode(folder.resolve(name), reference, TestingHotNode.BYTES_MAX);
  }

  private static void create(String table) {
    reference.administer("CREATE TABLE " + table + " (id BIGINT PRIMARY KEY, n INT, s VARCHAR)");
    reference.administer(insert(table, 0, ROWS));
  }

  private static String insert(String table, int first, int rows) {
    return "INSERT INTO %s (id, n, s) SELECT range, range %% 1000, 's' || range %% 7 FROM range(%d, %d)"
        .formatted(table, first, first + rows);
  }

  @Test
  void shouldServeTheFirstQueryAfterEachSmallCommit() throws IOException {
    compareAfterCommits(0, KINDS);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldMatchTheDataFilesAfterRandomCommitsAndKills(int seed) throws IOException {
    compareAfterCommits(seed, 4 * KINDS);
  }

  private static void compareAfterCommits(int seed, int steps) throws IOException {
    Random random = new Random(seed);
    String table = "t" + seed;
    String all = "SELECT count(*), bit_xor(hash(x)) FROM " + table + " AS x";
    List<String> added = new ArrayList<>();
    create(table);
    String root = table;
    TestingHotNode node = open(root);
    try {
      node.heat(all);
      for (int step = 0; step < steps; step++) {
        String commit = commit(table, step, added, random);
        reference.administer(commit);

        // Later commits touch so many files that their refresh may be left to the background.
        assertThat(node.checkIsHot(all) || step >= KINDS).as(commit).isTrue();
        node.heat(all);
        if (step % KINDS == (KINDS - 1 + seed) % KINDS) {
          assertThat(node.fullWrites()).isEqualTo(root.equals(table) ? 1 : 0);
          TestingHotNode.copyFiles(folder.resolve(root), folder.resolve(table + "-" + step));
          node.close();
          root = table + "-" + step;
          node = open(root);
          assertThat(node.checkIsHot(all)).as("a kill after " + commit).isTrue();
        }
        // DuckDB may answer these from statistics, which deletes do not narrow.
        assertThat(node.checkIsHot("SELECT count(*), min(id), max(id), min(n) FROM " + table))
            .isTrue();
        assertThat(node.checkIsHot("SELECT * FROM " + table + " ORDER BY id DESC LIMIT 3"))
            .isTrue();
      }
    } finally {
      node.close();
    }
  }

  private static String commit(String table, int step, List<String> added, Random random) {
    String scattered = "hash(id + " + random.nextInt(ROWS) + ")";
    int kind = step < KINDS ? step : random.nextInt(KINDS);
    return switch (kind > 4 && added.isEmpty() ? 4 : kind) {
      case 0 -> insert(table, ROWS + step * 1_000, 1 + random.nextInt(1_000));
      case 1 -> "UPDATE %s SET n = -n, s = NULL WHERE %s %% 300 = 0".formatted(table, scattered);
      case 2 -> "DELETE FROM %s WHERE %s %% 100 = 0 OR id < %d".formatted(table, scattered, step);
      case 3 -> "DELETE FROM %s WHERE id >= %d".formatted(table, ROWS - step);
      case 4 -> {
        added.add("c" + step);
        List<String> types = List.of("BIGINT", "VARCHAR", "DECIMAL(12, 2)", "JSON");
        yield "ALTER TABLE %s ADD COLUMN c%d %s"
            .formatted(table, step, types.get(random.nextInt(types.size())));
      }
      case 5 ->
          "UPDATE %s SET %s = '7' WHERE %s %% 500 = 0".formatted(table, added.getLast(), scattered);
      default -> "ALTER TABLE %s DROP COLUMN %s".formatted(table, added.removeFirst());
    };
  }

  @Test
  void shouldApplySeveralCommitsInOneRefreshAndReplayThemAfterAKill() throws IOException {
    String all = "SELECT count(*), bit_xor(hash(x)) FROM several AS x";
    create("several");
    try (TestingHotNode node = open("several")) {
      node.heat(all);
      reference.administer("ALTER TABLE several DROP COLUMN s");
      reference.administer("ALTER TABLE several ADD COLUMN s INTERVAL");
      reference.administer("UPDATE several SET s = INTERVAL 3 DAY WHERE id % 1000 = 0");

      assertThat(node.checkIsHot(all)).isTrue();
      TestingHotNode.copyFiles(folder.resolve("several"), folder.resolve("several-killed"));
    }
    try (TestingHotNode node = open("several-killed")) {
      assertThat(node.checkIsHot(all)).isTrue();
    }
  }

  @Test
  void shouldShowConcurrentReadersOnlyTheirOwnSnapshot() throws Exception {
    create("busy");
    String probe = "SELECT count(n) FROM busy AT (VERSION => %d)";
    try (TestingHotNode node = open("busy");
        ExecutorService threads = Executors.newFixedThreadPool(3)) {
      node.heat("SELECT count(n) FROM busy");
      List<Future<?>> readers = new ArrayList<>();
      for (int commit = 1; commit <= 3; commit++) {
        reference.administer("DELETE FROM busy WHERE id = " + commit);
        long snapshot =
            reference
                .warehouse()
                .meta()
                .catalog()
                .loadTable(TestingIcebergWarehouse.id("busy"))
                .currentSnapshot()
                .snapshotId();
        String expected = "[[" + (ROWS - commit) + "]]";
        for (int read = 0; read < 9; read++) {
          readers.add(
              threads.submit(
                  () -> assertThat(node.result(probe.formatted(snapshot))).isEqualTo(expected)));
        }
        assertThat(node.result("SELECT count(n) FROM busy")).isEqualTo(expected);
      }
      for (Future<?> reader : readers) {
        reader.get();
      }
      assertThat(node.metric("refreshes_total")).isPositive();
    }
  }

  @Test
  void shouldLoadTheTablesOfALargeStatementInIdleTime() {
    create("facts");
    reference.administer("CREATE TABLE joined AS SELECT 's1' AS s");
    reference.administer("CREATE TABLE alone AS SELECT 's1' AS s");
    String join = "SELECT sum(n) FROM facts JOIN joined USING (s)";
    try (TestingHotNode node = open("idle")) {
      for (int read = 0; read < 3; read++) {
        assertThat(node.checkIsHot("SELECT s FROM alone")).isFalse();
        assertThat(node.checkIsHot(join)).isFalse();
        // One of the statement's columns is loaded earlier, for another query.
        node.heat("SELECT sum(n) FROM facts");
      }

      TestingWait.until(
          "both tables are loaded",
          () -> node.metric("fills_total") >= 3 && node.metric("tables") >= 2);

      assertThat(node.checkIsHot(join)).isTrue();
      assertThat(node.checkIsHot("SELECT s FROM alone")).isFalse();
    }
  }
}
