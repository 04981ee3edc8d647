package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.deletes.BaseDVFileWriter;
import org.apache.iceberg.io.CloseableIterable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a renamed or copied data directory opens at its new location with all of its contents.
 */
@Timeout(300)
class MovedDirectoryIT {
  private static final String SUM = "SELECT count(*), sum(n), count(note) FROM t";

  @TempDir Path temp;

  @Test
  void shouldReadAndWriteRenamedDirectory() throws IOException {
    // Given a table with several snapshots, a view over it, and rows deleted by other engines
    Path first = temp.resolve("first");
    String snapshot;
    try (TestingLocal node = new TestingLocal(first)) {
      node.run("CREATE TABLE t (id BIGINT PRIMARY KEY, n BIGINT)");
      node.run("INSERT INTO t SELECT range, range FROM range(100)");
      snapshot = Long.toString(table(node, "t").currentSnapshot().snapshotId());
      node.run("ALTER TABLE t ADD COLUMN note VARCHAR");
      node.run("UPDATE t SET note = 'x' WHERE id < 10");
      node.run("CREATE VIEW v AS SELECT * FROM t WHERE n >= 50");
      for (String name : List.of("positions", "vectors")) {
        node.run("CREATE TABLE " + name + " (id BIGINT PRIMARY KEY)");
        node.run("INSERT INTO " + name + " SELECT range FROM range(10)");
      }
      deleteByPosition(node, "positions");
      deleteByVector(node, "vectors");
    }

    // When the directory is renamed twice
    Path second = Files.move(first, temp.resolve("second"));
    assertIntact(second, snapshot, 100);
    Path third = Files.move(second, temp.resolve("a longer name elsewhere"));

    // Then
    assertIntact(third, snapshot, 101);
  }

  private static void assertIntact(Path folder, String snapshot, int rows) throws IOException {
    try (TestingLocal node = new TestingLocal(folder)) {
      assertThat(node.rows(SUM))
          .isEqualTo("[[" + rows + "," + (4950 + 1000 * (rows - 100)) + ",10]]");
      assertThat(node.rows("SELECT count(*) FROM t AT (VERSION => " + snapshot + ")"))
          .isEqualTo("[[100]]");
      assertThat(node.rows("SELECT min(n) FROM v")).isEqualTo("[[50]]");
      assertThat(node.rows("SELECT count(*), min(id) FROM positions")).isEqualTo("[[8,2]]");
      assertThat(node.rows("SELECT count(*), min(id) FROM vectors")).isEqualTo("[[7,3]]");
      for (String name : List.of("t", "positions", "vectors")) {
        assertReadableByOtherEngines(node, name);
      }
      node.run("INSERT INTO t VALUES (%d, 1000, NULL)".formatted(rows));
      assertThat(node.rows("SELECT count(*) FROM t")).isEqualTo("[[" + (rows + 1) + "]]");
    }
  }

  /**
   * Checks the locations and file sizes in the metadata, which PyIceberg, Trino and DuckDB use
   * verbatim.
   */
  private static void assertReadableByOtherEngines(TestingLocal node, String name)
      throws IOException {
    Table table = table(node, name);
    String root = node.node().store().locationOf("warehouse") + "/";
    assertThat(table.location()).startsWith(root);
    for (Snapshot snapshot : table.snapshots()) {
      assertThat(snapshot.manifestListLocation()).startsWith(root);
      for (ManifestFile manifest : snapshot.allManifests(table.io())) {
        assertThat(manifest.length()).isEqualTo(sizeOf(node, manifest.path()));
      }
      try (CloseableIterable<FileScanTask> tasks =
          table.newScan().useSnapshot(snapshot.snapshotId()).planFiles()) {
        for (FileScanTask task : tasks) {
          List<ContentFile<?>> files = new ArrayList<>(task.deletes());
          files.add(task.file());
          for (ContentFile<?> file : files) {
            assertThat(file.fileSizeInBytes()).isEqualTo(sizeOf(node, file.location()));
          }
        }
      }
    }
  }

  private static long sizeOf(TestingLocal node, String location) throws IOException {
    return node.node().store().head(node.node().store().keyOf(location)).orElseThrow().size();
  }

  private static Table table(TestingLocal node, String name) {
    return node.node().metaNode().catalog("default").loadTable(TableIdentifier.of("default", name));
  }

  private static DataFile onlyFile(Table table) {
    return table.currentSnapshot().addedDataFiles(table.io()).iterator().next();
  }

  private void deleteByPosition(TestingLocal node, String name) throws IOException {
    Table table = table(node, name);
    Path created = temp.resolve("positions.parquet");
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      statement.execute(
          "COPY (SELECT '%s' AS file_path, range AS pos FROM range(2)) TO '%s' (FORMAT parquet, FIELD_IDS {file_path: 2147483546, pos: 2147483545})"
              .formatted(onlyFile(table).location(), created));
    } catch (java.sql.SQLException e) {
      throw new IllegalStateException(e);
    }
    String location = table.location() + "/data/deleted.parquet";
    ObjectStore store = node.node().store();
    DeleteFile deletes =
        FileMetadata.deleteFileBuilder(table.spec())
            .ofPositionDeletes()
            .withPath(location)
            .withFormat(FileFormat.PARQUET)
            .withFileSizeInBytes(
                store.moveFile(store.keyOf(location), created, PutCondition.NONE).size())
            .withRecordCount(2)
            .build();
    table.newRowDelta().addDeletes(deletes).commit();
  }

  private static void deleteByVector(TestingLocal node, String name) throws IOException {
    Table table = table(node, name);
    table.updateProperties().set(TableProperties.FORMAT_VERSION, "3").commit();
    DataFile file = onlyFile(table);
    BaseDVFileWriter writer =
        new BaseDVFileWriter(
            () -> table.io().newOutputFile(table.location() + "/data/deleted.puffin"),
            path -> null);
    try (writer) {
      for (long row = 0; row < 3; row++) {
        writer.delete(file.location(), row, table.spec(), null);
      }
    }
    table.newRowDelta().addDeletes(writer.result().deleteFiles().getFirst()).commit();
  }

  @Test
  void shouldNotModifyOriginalOfCopiedDirectory() throws IOException {
    Path original = temp.resolve("original");
    Path copy = temp.resolve("copy");
    try (TestingLocal node = new TestingLocal(original)) {
      node.run("CREATE TABLE t (id BIGINT PRIMARY KEY)");
      node.run("INSERT INTO t VALUES (1)");
    }
    copyWithLinks(original, copy);

    try (TestingLocal node = new TestingLocal(copy)) {
      node.run("INSERT INTO t VALUES (2)");
      node.run("DELETE FROM t WHERE id = 1");
      assertThat(node.rows("SELECT id FROM t")).isEqualTo("[[2]]");
    }

    try (TestingLocal node = new TestingLocal(original)) {
      assertThat(node.rows("SELECT id FROM t")).isEqualTo("[[1]]");
    }
  }

  /**
   * Copies a directory with hard links, like a {@code cp -al} backup, so that both copies share
   * their files.
   */
  private static void copyWithLinks(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else if (file.startsWith(from.resolve("objects/warehouse"))) {
          Files.createLink(target, file);
        } else {
          Files.copy(file, target);
        }
      }
    }
  }

  @Test
  void shouldOpenWhenOneTableIsCorrupt() throws IOException {
    Path first = temp.resolve("first");
    try (TestingLocal node = new TestingLocal(first)) {
      node.run("CREATE TABLE good (id BIGINT PRIMARY KEY)");
      node.run("CREATE TABLE bad (id BIGINT PRIMARY KEY)");
      node.run("INSERT INTO good VALUES (1)");
    }
    Path second = Files.move(first, temp.resolve("second"));
    try (Stream<Path> tables = Files.list(second.resolve("objects/warehouse/default/default"))) {
      tables.filter(table -> table.getFileName().toString().startsWith("bad-")).forEach(this::drop);
    }

    try (TestingLocal node = new TestingLocal(second)) {
      assertThat(node.rows("SELECT id FROM good")).isEqualTo("[[1]]");
    }
  }

  private void drop(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Covers a write with an unknown outcome whose journal lists files that were in fact committed.
   * The snapshot that added the files has expired, but later snapshots still reference them, so
   * they must not be deleted.
   */
  @Test
  void shouldKeepFilesWhoseFirstSnapshotWasExpiredExternally() throws IOException {
    Path folder = temp.resolve("data");
    try (TestingLocal node = new TestingLocal(folder)) {
      node.run("CREATE TABLE t (id BIGINT PRIMARY KEY)");
      node.run("INSERT INTO t VALUES (1)");
      String location = onlyFile(table(node, "t")).location();
      node.run("INSERT INTO t VALUES (2)");
      Table table = table(node, "t");
      Set<Long> retained = Set.of(table.currentSnapshot().snapshotId());
      var expiry = table.expireSnapshots().cleanExpiredFiles(false);
      for (Snapshot snapshot : table.snapshots()) {
        if (!retained.contains(snapshot.snapshotId())) {
          expiry.expireSnapshotId(snapshot.snapshotId());
        }
      }
      expiry.commit();
      Path work = Files.createDirectories(folder.resolve("scratch/staging/writer-killed/q-1"));
      Files.createFile(work.resolveSibling("owner.lock"));
      Files.writeString(work.resolve("journal"), location + "\n");
    }

    try (TestingLocal node = new TestingLocal(folder)) {
      assertThat(node.rows("SELECT id FROM t ORDER BY id")).isEqualTo("[[1],[2]]");
      assertThat(node.staged()).isEmpty();
    }
  }
}
