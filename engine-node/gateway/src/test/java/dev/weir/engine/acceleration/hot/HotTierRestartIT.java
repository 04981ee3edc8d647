package dev.weir.engine.acceleration.hot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.files.FileTrees;
import dev.weir.contracts.testing.TestingWait;
import dev.weir.engine.testing.TestingIcebergWarehouse;
import dev.weir.engine.testing.TestingNode;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Starts nodes on the hot tier files that a stopped or killed node left. */
@Timeout(120)
class HotTierRestartIT {
  private static final String SUM = "SELECT sum(n), count(*) FROM t";

  @TempDir static Path folder;
  private static TestingNode reference;
  private static Path stopped;
  private static Path killed;

  @BeforeAll
  static void start() throws IOException {
    reference = TestingHotNode.startReference(folder);
    stopped = folder.resolve("stopped");
    killed = folder.resolve("killed");
    reference.administer(
        "CREATE TABLE t AS SELECT (hash(range) >> 40)::INT AS n FROM range(200000)");
    try (TestingHotNode node = open(stopped)) {
      node.heat(SUM);
      reference.administer("UPDATE t SET n = 1 WHERE n > 16700000");
      node.heat(SUM);
      TestingHotNode.copyFiles(stopped, killed);
    }
  }

  @AfterAll
  static void stop() throws IOException {
    reference.close();
  }

  private static TestingHotNode open(Path root) {
    return new TestingHotNode(root, reference, TestingHotNode.BYTES_MAX);
  }

  @Test
  void shouldServeTheFirstQueryAfterARestart() {
    try (TestingHotNode node = open(stopped)) {
      assertThat(node.checkIsHot(SUM)).isTrue();
      assertThat(node.checkIsHot("SELECT count(*), min(n), max(n) FROM t")).isTrue();
      assertThat(node.checkIsHot("FROM t ORDER BY n DESC LIMIT 3")).isTrue();
      assertThat(node.metric("fills_total")).isZero();
    }
  }

  @Test
  void shouldRepeatARefreshThatAKillCutShort(@TempDir Path root) throws IOException {
    truncate(TestingHotNode.copyFiles(killed, root).resolve("1.duckdb.wal"));

    try (TestingHotNode node = open(root)) {
      assertThat(node.checkIsHot(SUM)).isTrue();
      assertThat(node.metric("refreshes_total")).isEqualTo(1);
    }
  }

  enum Fault {
    EMPTY,
    TRUNCATED,
    OVERWRITTEN,
    OTHER_BUILD,
    UNREAD,
    SMALLER_LIMIT
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource(names = {"EMPTY", "TRUNCATED", "UNREAD", "SMALLER_LIMIT"})
  void shouldDiscardAFileAtStartup(Fault fault, @TempDir Path root) throws IOException {
    shouldDiscardAnUnusableFile(fault, root);
  }

  @ParameterizedTest
  @EnumSource(names = {"OVERWRITTEN", "OTHER_BUILD"})
  void shouldDiscardAnUnusableFile(Fault fault, @TempDir Path root) throws IOException {
    Path directory = TestingHotNode.copyFiles(killed, root);
    Path file = directory.resolve("1.duckdb");
    long bytesMax = TestingHotNode.BYTES_MAX;
    switch (fault) {
      case EMPTY -> Files.write(file, new byte[0]);
      case TRUNCATED -> truncate(file);
      case OVERWRITTEN -> {
        byte[] bytes = Files.readAllBytes(file);
        for (int at = bytes.length / 4; at < bytes.length * 3 / 4; at += 4_096) {
          bytes[at] ^= 1;
        }
        Files.write(file, bytes);
      }
      case OTHER_BUILD -> file = Files.move(directory, directory.resolveSibling("other"));
      case UNREAD ->
          Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(5))));
      case SMALLER_LIMIT -> bytesMax = 100_000;
    }

    try (TestingHotNode node = new TestingHotNode(root, reference, bytesMax)) {
      assertThat(node.checkIsHot(SUM)).isFalse();
      assertThat(node.metric("tables")).isZero();
      if (fault != Fault.SMALLER_LIMIT) {
        node.heat(SUM);
        assertThat(node.checkIsHot(SUM)).isTrue();
      }
      assertThat(file).doesNotExist();
    }
  }

  @Test
  void shouldReadDataFilesWhenARefreshCannotBeWritten(@TempDir Path root) throws IOException {
    String sum = "SELECT sum(n) FROM unwritable";
    reference.administer("CREATE TABLE unwritable AS FROM t");
    try (TestingHotNode node = open(root)) {
      node.heat(sum);
      FileTrees.delete(root.resolve("engine/files/hot"));
      reference.administer("INSERT INTO unwritable VALUES (5)");

      assertThat(node.checkIsHot(sum)).isFalse();
      assertThat(node.metric("tables")).isZero();
    }
  }

  @Test
  void shouldDeleteOnlyTheFileOfAPurgedTable(@TempDir Path root) throws Exception {
    String sum = "SELECT sum(n) FROM replaced";
    reference.administer("CREATE TABLE replaced AS FROM t");
    Path directory = TestingHotNode.copyFiles(killed, root);
    try (TestingHotNode node = open(root)) {
      node.heat(sum);
      // The testing meta service deletes no data files.
      Table table =
          reference.warehouse().meta().catalog().loadTable(TestingIcebergWarehouse.id("replaced"));
      ObjectStore store = reference.warehouse().store();
      for (DataFile file : table.currentSnapshot().addedDataFiles(table.io())) {
        store.delete(List.of(store.keyOf(file.location())));
      }
      reference.administer("DROP TABLE replaced");
      reference.administer("CREATE TABLE replaced AS SELECT -n AS n FROM t");
      assertThat(node.checkIsHot(sum)).isFalse();
    }
    Path purged = directory.resolve("2.duckdb");
    FileTime unread = FileTime.from(Instant.now().minus(Duration.ofHours(1)));
    Files.setLastModifiedTime(directory.resolve("1.duckdb"), unread);
    Files.setLastModifiedTime(purged, unread);

    try (TestingHotNode node = open(root)) {
      TestingWait.until("the purged table's file is deleted", () -> Files.notExists(purged));
      assertThat(node.checkIsHot(SUM)).isTrue();
    }
  }

  private static void truncate(Path path) throws IOException {
    assertThat(path).isNotEmptyFile();
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      file.setLength(file.length() / 2);
    }
  }
}
