package dev.weir.meta.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.meta.TestingIcebergServer;
import dev.weir.meta.TestingMeta;
import dev.weir.meta.raft.TestingGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotParser;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.BadRequestException;
import org.apache.iceberg.rest.RESTCatalog;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests tables that reference files outside their own directory. */
class TableFilesIT {
  private static final TableIdentifier MINE = TableIdentifier.of("default", "mine");

  @TempDir Path folder;
  private TestingMeta meta;
  private TestingIcebergServer server;
  private RESTCatalog catalog;
  private Table other;
  private Table mine;

  @BeforeEach
  void start() throws Exception {
    meta = TestingMeta.start(folder);
    server = TestingIcebergServer.start(meta.node());
    catalog = server.catalog(TestingMeta.TOKEN, meta.clientProperties());
    Schema schema = new Schema(Types.NestedField.required(1, "id", Types.LongType.get()));
    other =
        catalog.createTable(
            TableIdentifier.of("default", "other"), schema, PartitionSpec.unpartitioned());
    mine = catalog.createTable(MINE, schema, PartitionSpec.unpartitioned());
  }

  @AfterEach
  void stop() throws Exception {
    catalog.close();
    server.close();
    meta.close();
  }

  private static Path file(Table table, String name) throws IOException {
    Path file = Path.of(table.location().substring("file://".length()), "data", name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "rows");
  }

  private static boolean isEmpty(Table table) {
    try (Stream<Path> files = Files.walk(Path.of(table.location().substring("file://".length())))) {
      return files.noneMatch(Files::isRegularFile);
    } catch (NoSuchFileException gone) {
      return true;
    } catch (IOException | UncheckedIOException changing) {
      return false;
    }
  }

  private static void append(Table table, Path file) {
    table
        .newAppend()
        .appendFile(
            DataFiles.builder(table.spec())
                .withPath("file://" + file)
                .withFormat(FileFormat.PARQUET)
                .withFileSizeInBytes(4)
                .withRecordCount(1)
                .build())
        .commit();
  }

  @Test
  void shouldPurgeOnlyFilesOfTheTable() throws Exception {
    // Given
    Path theirs = file(other, "theirs.parquet");
    append(other, theirs);
    Path own = file(mine, "own.parquet");
    append(mine, own);
    append(mine, theirs);
    // When
    assertThat(catalog.dropTable(MINE, true)).isTrue();
    // Then
    TestingGroup.await(() -> isEmpty(mine));
    assertThat(theirs).exists();
  }

  @Test
  void shouldRejectAManifestListOutsideTheWarehouse() throws Exception {
    append(mine, file(mine, "own.parquet"));
    TableOperations ops = ((BaseTable) mine).operations();
    TableMetadata base = ops.current();
    String snapshot = SnapshotParser.toJson(mine.currentSnapshot(), false);
    try (ServerSocket host = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      for (String list :
          new String[] {
            "file:///etc/passwd", "http://127.0.0.1:" + host.getLocalPort() + "/list.avro"
          }) {
        Snapshot forged =
            SnapshotParser.fromJson(
                snapshot
                    .replace(mine.currentSnapshot().manifestListLocation(), list)
                    .replace(
                        "\"snapshot-id\":" + mine.currentSnapshot().snapshotId(),
                        "\"snapshot-id\":7")
                    .replace("\"sequence-number\":1", "\"sequence-number\":2"));
        assertThatThrownBy(
                () -> ops.commit(base, TableMetadata.buildFrom(base).addSnapshot(forged).build()))
            .isInstanceOf(BadRequestException.class)
            .hasMessageContaining("manifest list");
      }
    }
    assertThat(catalog.loadTable(MINE).snapshots()).hasSize(1);
  }

  @Test
  void shouldRejectADataPathOutsideTheTable() {
    assertThatThrownBy(
            () -> mine.updateProperties().set("write.data.path", other.location()).commit())
        .isInstanceOf(BadRequestException.class)
        .hasMessageContaining("write.data.path");
    mine.updateProperties().set("write.data.path", mine.location() + "/files").commit();
  }

  @Test
  void shouldBackUpDeleteFilesAndRetainTheMetadataThatABackupCopies() throws Exception {
    append(mine, file(mine, "own.parquet"));
    Path deletes = file(mine, "deletes.parquet");
    mine.newRowDelta()
        .addDeletes(
            FileMetadata.deleteFileBuilder(mine.spec())
                .ofPositionDeletes()
                .withPath("file://" + deletes)
                .withFileSizeInBytes(4)
                .withRecordCount(1)
                .build())
        .commit();

    List<String> keys = meta.node().backUp().keys();
    for (int i = 0; i < 10; i++) {
      append(mine, file(mine, i + ".parquet"));
    }

    assertThat(keys.stream().map(folder.resolve("objects")::resolve))
        .contains(deletes)
        .allMatch(Files::exists);
  }
}
