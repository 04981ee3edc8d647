package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.testing.FaultReport;
import dev.weir.server.testing.TestingQueryRunner;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills a process with SIGKILL at critical points of a write. After a restart, the write must be
 * either complete or absent, no temporary files may remain, and the statement must be safe to
 * resubmit.
 */
@Timeout(300)
class KillIT {
  private static final int SIGKILL_EXIT = 137;

  @TempDir Path folder;

  static Stream<Arguments> otherHaltPoints() {
    Stream<Arguments> everyPointOfALoad =
        EnumSet.range(HaltPoint.WHILE_STAGING, HaltPoint.AFTER_COMMIT).stream()
            .map(point -> Arguments.of(KilledWrite.COPY, point));
    Stream<Arguments> otherWrites =
        Stream.of(
            Arguments.of(KilledWrite.COPY_ONCE, HaltPoint.BEFORE_METADATA),
            Arguments.of(KilledWrite.COPY_ONCE, HaltPoint.BEFORE_COMMIT),
            Arguments.of(KilledWrite.REPLACE, HaltPoint.BEFORE_COMMIT),
            Arguments.of(KilledWrite.REPLACE, HaltPoint.AFTER_COMMIT),
            Arguments.of(KilledWrite.UPDATE, HaltPoint.AFTER_FIRST_DATA_FILE),
            Arguments.of(KilledWrite.UPDATE, HaltPoint.AFTER_COMMIT),
            Arguments.of(KilledWrite.DELETE, HaltPoint.BEFORE_COMMIT),
            Arguments.of(KilledWrite.DELETE, HaltPoint.AFTER_COMMIT),
            Arguments.of(KilledWrite.CREATE_AS, HaltPoint.AFTER_FIRST_DATA_FILE),
            Arguments.of(KilledWrite.CREATE_AS, HaltPoint.BEFORE_COMMIT));
    return Stream.concat(everyPointOfALoad, otherWrites);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("otherHaltPoints")
  void shouldBeAtomicAtEveryHaltPoint(KilledWrite write, HaltPoint point) throws Exception {
    killAndResubmit(write, point);
  }

  @Test
  void shouldBeAtomicAndAllowResubmission() throws Exception {
    killAndResubmit(KilledWrite.REPLACE, HaltPoint.AFTER_FIRST_DATA_FILE);
  }

  private void killAndResubmit(KilledWrite write, HaltPoint point) throws Exception {
    // Given a process that was killed at the halt point
    Path input = writeInput();
    Process process = start(point, write, input);
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      awaitLine(output, HaltPoint.REACHED + point);
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.waitFor()).isEqualTo(SIGKILL_EXIT);

    // When
    try (TestingLocal node = new TestingLocal(folder.resolve("data"))) {
      // Then
      boolean committed = point == HaltPoint.AFTER_COMMIT;
      assertThat(state(node, "t")).isEqualTo(committed ? write.after() : KilledWrite.BEFORE);
      assertThat(node.rows("SHOW TABLES")).doesNotContain("\"u\"");
      assertNoLeftoverFiles(node);

      // And resubmitting the statement produces the intended result
      resubmit(node, write, input, committed);
      assertThat(state(node, write.table())).isEqualTo(write.after());
      assertThat(
              table(node, write.table())
                  .currentSnapshot()
                  .addedDataFiles(table(node, write.table()).io()))
          .as("files of the statement")
          .hasSizeGreaterThan(write == KilledWrite.DELETE ? 0 : 1);
      assertNoLeftoverFiles(node);
      assertThat(node.rows("SELECT count(*) FROM t AT (VERSION => " + firstSnapshot(node) + ")"))
          .isEqualTo("[[100000]]");
    }
  }

  private static void resubmit(TestingLocal node, KilledWrite write, Path input, boolean committed)
      throws IOException {
    String sql = write.sql(node.upload(input));
    if (committed && write == KilledWrite.COPY) {
      assertThatThrownBy(() -> node.rows(sql))
          .isInstanceOfSatisfying(
              WeirException.class,
              failure -> assertThat(failure.code()).isEqualTo(ErrorCode.PRIMARY_KEY_DUPLICATE));
    } else {
      node.run(sql);
    }
  }

  @Test
  void shouldKeepEveryAcknowledgedWriteAfterKill() throws Exception {
    Process process = start(HaltPoint.NEVER, KilledWrite.COPY, folder);
    int acknowledged;
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      awaitLine(output, KilledProcess.COMMITTED + 4);
      // Kill through the process handle. Process.destroyForcibly would close the child's output
      // before its remaining commit acknowledgements are read.
      process.toHandle().destroyForcibly();
      acknowledged = 4 + (int) output.lines().filter(KillIT::isWholeCommit).count();
    }
    assertThat(process.waitFor()).isEqualTo(SIGKILL_EXIT);

    FaultReport report = new FaultReport("the standalone process is killed");
    report.startRecovery();
    try (TestingLocal node = new TestingLocal(folder.resolve("data"))) {
      String[] state = state(node, "t").split(",");
      int rows = Integer.parseInt(state[0]);
      report.endRecovery();
      report
          .lostWrites(Math.max(0, acknowledged - rows / KilledProcess.BATCH_ROWS), acknowledged)
          .print();
      assertThat(rows % KilledProcess.BATCH_ROWS).isZero();
      assertThat(state[1]).isEqualTo(state[0]);
      assertThat(rows / KilledProcess.BATCH_ROWS).isBetween(acknowledged, acknowledged + 1);
      assertNoLeftoverFiles(node);
      node.run("INSERT INTO t SELECT max(id) + 1, 0, 'on' FROM t");
    }
  }

  @Test
  @Tag("long")
  void shouldDiscardAnIncompleteRollupAndBuildItAgain() throws Exception {
    // Given
    Path data = folder.resolve("data");
    Process process = start(HaltPoint.WHILE_BUILDING_ROLLUP, KilledWrite.COPY, folder);
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      awaitLine(output, HaltPoint.REACHED + HaltPoint.WHILE_BUILDING_ROLLUP);
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.waitFor()).isEqualTo(SIGKILL_EXIT);
    assertThat(TestingLocal.rollupFiles(data)).hasSize(1);

    // When
    try (TestingLocal node = new TestingLocal(data)) {
      // Then
      assertThat(TestingLocal.rollupFiles(data)).isEmpty();
      assertNoLeftoverFiles(node);
      QueryHandle query;
      do {
        query = node.run(KilledProcess.AGGREGATE);
        assertThat(TestingQueryRunner.json(query)).isEqualTo("[[0,1650000],[1,1650000]]");
      } while (!query.status().stats().rollup().used());
    }
  }

  private static boolean isWholeCommit(String line) {
    return line.matches(KilledProcess.COMMITTED + "\\d+");
  }

  private static void awaitLine(BufferedReader output, String desired) throws IOException {
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.equals(desired)) {
        return;
      }
    }
    throw new AssertionError("the process exited before printing: " + desired);
  }

  private static String state(TestingLocal node, String table) {
    String rows =
        node.rows(
            "SELECT count(*)::INTEGER, count(DISTINCT id)::INTEGER, sum(v)::INTEGER FROM " + table);
    return rows.replaceAll("[\\[\\]\"]", "");
  }

  private static Table table(TestingLocal node, String name) {
    return node.node().metaNode().catalog("default").loadTable(TableIdentifier.of("default", name));
  }

  private static long firstSnapshot(TestingLocal node) {
    return table(node, "t").history().getFirst().snapshotId();
  }

  private static void assertNoLeftoverFiles(TestingLocal node) throws IOException {
    assertThat(node.orphans()).isEmpty();
    assertThat(node.staged()).isEmpty();
    assertThat(node.spilled()).isEmpty();
  }

  private Path writeInput() throws IOException {
    String rows =
        IntStream.range(100_000, 160_000)
            .mapToObj(id -> id + ",1," + Long.toHexString(id * 0x9E3779B97F4A7C15L))
            .collect(Collectors.joining("\n"));
    return Files.writeString(folder.resolve("rows.csv"), "id,v,s\n" + rows + "\n");
  }

  private Process start(HaltPoint point, KilledWrite write, Path input) throws IOException {
    return new ProcessBuilder(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Darrow.flight.enable_zero_copy_read=false",
                "-Djava.util.logging.manager=org.jboss.logmanager.LogManager",
                // Disable the optimizing JIT compiler: the process lives only a few seconds, and
                // compiling would take a third of that time.
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                KilledProcess.class.getName(),
                folder.resolve("data").toString(),
                point.name(),
                write.name(),
                input.toString()))
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }
}
