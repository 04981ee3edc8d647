package dev.weir.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.StorageConfig;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.storage.PutCondition;
import dev.weir.storage.iceberg.MetadataFileName;
import dev.weir.storage.iceberg.MetadataFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.FileIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the deletion of old metadata files, manifest merging and the default retention. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class MetadataGrowthIT {
  private TestingRestWarehouse warehouse;
  private TestingRestWarehouse.Gateway gateway;

  @BeforeAll
  void start(@TempDir Path root) throws IOException {
    warehouse =
        new TestingRestWarehouse(
            root, StorageConfig.folder(root.resolve("objects").toString()), Map.of());
    gateway = warehouse.startGateway();
  }

  @AfterAll
  void stop() throws Exception {
    warehouse.close();
  }

  @Test
  void shouldBoundMetadataFilesAndManifestsButRetainEverySnapshot() throws IOException {
    gateway.rows("CREATE TABLE busy (id INTEGER PRIMARY KEY)");
    for (int i = 0; i < 20; i++) {
      gateway.rows("INSERT INTO busy VALUES (" + i + ")");
    }

    Table table = warehouse.table("busy");
    assertThat(metadataFiles(table)).hasSize(6);
    assertThat(table.currentSnapshot().allManifests(table.io())).hasSizeLessThan(16);
    assertThat(table.snapshots()).hasSize(20);
    long third = table.history().get(2).snapshotId();
    assertThat(gateway.rows("SELECT count(*) FROM busy AT (VERSION => " + third + ")"))
        .isEqualTo("[[3]]");
  }

  @Test
  void shouldReadAPinnedLocationAfterItsFileIsDeleted() throws IOException {
    gateway.rows("CREATE TABLE pinned (id INTEGER PRIMARY KEY, a VARCHAR)");
    TableMetadata empty = current("pinned");
    gateway.rows("INSERT INTO pinned VALUES (1, 'x')");
    gateway.rows("ALTER TABLE pinned RENAME COLUMN a TO b");
    TableMetadata renamed = current("pinned");
    gateway.rows(
        "CREATE OR REPLACE TABLE pinned (day DATE, n BIGINT, PRIMARY KEY (n)) PARTITION BY (day)");
    gateway.rows("INSERT INTO pinned VALUES ('2026-01-01', 2)");
    commitProperties("pinned", 8);

    Table table = warehouse.table("pinned");
    Path staged = Path.of(URI.create(table.location() + "/metadata/staged"));
    Files.writeString(Files.createDirectory(staged).resolve("00099-other.metadata.json"), "{}");
    for (TableMetadata expected : List.of(empty, renamed)) {
      String location = expected.metadataFileLocation();
      assertThat(table.io().newInputFile(location).exists()).isFalse();
      TableMetadata read = new IcebergMetadataCache(table.io(), 1 << 20).table(location);
      assertThat(read.metadataFileLocation()).isEqualTo(location);
      assertThat(read.currentSnapshot()).isEqualTo(expected.currentSnapshot());
      assertThat(read.snapshots()).isEqualTo(expected.snapshots());
      assertThat(read.schema().asStruct()).isEqualTo(expected.schema().asStruct());
      assertThat(read.spec()).isEqualTo(expected.spec());
      assertThat(read.sortOrder()).isEqualTo(expected.sortOrder());
    }

    Files.delete(staged.resolve("00099-other.metadata.json"));
    table.expireSnapshots().expireSnapshotId(renamed.currentSnapshot().snapshotId()).commit();
    commitProperties("pinned", 1);
    assertThatThrownBy(
            () ->
                new IcebergMetadataCache(table.io(), 1 << 20).table(renamed.metadataFileLocation()))
        .hasMessageContaining("cannot be read");
  }

  @Test
  void shouldRebuildEveryVersionWithItsDefinitionAndLoadIds() throws IOException {
    warehouse.store().put("in/s.csv", "v\ns\n".getBytes(UTF_8), PutCondition.NONE);
    String load = "COPY evolved FROM 'bucket:in/s.csv' (LOAD_ID '%s')";
    List<TableMetadata> versions = new ArrayList<>();
    for (String sql :
        List.of(
            "CREATE TABLE evolved (v ENUM('s'))",
            load.formatted("a"),
            "ALTER TABLE evolved ALTER v TYPE ENUM('s', 'm')",
            load.formatted("b"),
            "TRUNCATE evolved",
            load.formatted("c"),
            "RESTORE TABLE evolved TO VERSION ",
            "ALTER TABLE evolved ALTER v SET DEFAULT 'm'",
            load.formatted("b"),
            "CREATE OR REPLACE TABLE evolved (v VARCHAR CHECK (v <> ''))",
            load.formatted("a"),
            "CREATE OR REPLACE TABLE evolved (v JSON)")) {
      gateway.rows(sql.endsWith(" ") ? sql + versions.get(1).currentSnapshot().snapshotId() : sql);
      versions.add(current("evolved"));
      commitProperties("evolved", 1);
    }
    commitProperties("evolved", 8);

    FileIO io = warehouse.table("evolved").io();
    for (TableMetadata expected : versions) {
      String location = expected.metadataFileLocation();
      assertThat(io.newInputFile(location).exists()).as(location).isFalse();
      assertThat(definitionAndLoads(MetadataFiles.read(io, location)))
          .as(location)
          .isEqualTo(definitionAndLoads(expected));
    }
  }

  private static List<String> definitionAndLoads(TableMetadata table) {
    return table.properties().entrySet().stream()
        .map(each -> each.getKey().startsWith("weir.loaded.") ? each.getKey() : each.toString())
        .filter(each -> each.matches("weir\\.(loaded|type|default|constraints.enforced).*"))
        .sorted()
        .toList();
  }

  @Test
  void shouldLeaveFilesThatCannotBeRebuiltToVacuum() throws IOException {
    // Given a table whose metadata file has Iceberg's plain name
    gateway.rows("CREATE TABLE existing PRIMARY KEY (id) AS SELECT 1 AS id");
    Path written = Path.of(URI.create(current("existing").metadataFileLocation()));
    Path plain = written.resolveSibling("00000-" + UUID.randomUUID() + ".metadata.json");
    Path foreign = written.resolveSibling("00000-" + UUID.randomUUID() + ".metadata.json");
    Files.writeString(
        foreign,
        Files.readString(written)
            .replace(current("existing").uuid(), UUID.randomUUID().toString()));
    Files.move(written, plain);
    warehouse.catalog().dropTable(TableIdentifier.of("default", "existing"), false);
    warehouse.catalog().registerTable(TableIdentifier.of("default", "existing"), "file://" + plain);

    commitProperties("existing", 8);
    gateway.rows("VACUUM TABLE existing");
    assertThat(plain).exists();

    for (Path file : metadataFiles(warehouse.table("existing"))) {
      Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(4))));
    }
    assertThat(gateway.rows("VACUUM TABLE existing")).startsWith("[[\"default.existing\",1,");
    assertThat(plain).doesNotExist();
    assertThat(metadataFiles(warehouse.table("existing"))).hasSize(7).contains(foreign);
    assertThat(gateway.rows("FROM existing")).isEqualTo("[[1]]");
  }

  @Test
  void shouldRetainAllMetadataFilesIfTheTableAsksForIt() throws IOException {
    gateway.rows(
        "CREATE TABLE archive (id INTEGER PRIMARY KEY)"
            + " WITH ('write.metadata.delete-after-commit.enabled' = 'false')");
    commitProperties("archive", 8);
    gateway.rows("VACUUM TABLE archive RETAIN 0 HOURS FORCE");

    assertThat(metadataFiles(warehouse.table("archive"))).hasSize(9);
  }

  @Test
  void shouldGiveOnlyNewTablesTheDefaultRetention() {
    gateway.rows("CREATE OR REPLACE TABLE aging PRIMARY KEY (id) AS SELECT 1 AS id");
    assertThat(retention("aging")).isEqualTo("604800000");

    gateway.rows("ALTER TABLE aging SET (snapshot_retention_days = 30)");
    gateway.rows("CREATE OR REPLACE TABLE aging PRIMARY KEY (id) AS SELECT 2 AS id");
    assertThat(retention("aging")).isEqualTo("2592000000");
    assertThat(gateway.rows("SHOW CREATE TABLE aging")).contains("snapshot_retention_days = '30'");

    warehouse
        .table("aging")
        .updateProperties()
        .remove(TableProperties.MAX_SNAPSHOT_AGE_MS)
        .commit();
    gateway.rows("CREATE OR REPLACE TABLE aging (id INTEGER PRIMARY KEY)");
    assertThat(retention("aging")).isNull();

    gateway.rows("CREATE TABLE brief (id INTEGER PRIMARY KEY) WITH (snapshot_retention_days = 1)");
    assertThat(retention("brief")).isEqualTo("86400000");
    for (String value : List.of("0", "1.5", "'a week'", "36501")) {
      assertThatThrownBy(
              () -> gateway.rows("ALTER TABLE brief SET (snapshot_retention_days = " + value + ")"))
          .hasMessageContaining("snapshot_retention_days cannot be");
    }
  }

  private String retention(String table) {
    return current(table).properties().get(TableProperties.MAX_SNAPSHOT_AGE_MS);
  }

  private TableMetadata current(String table) {
    return ((BaseTable) warehouse.table(table)).operations().current();
  }

  private void commitProperties(String name, int commits) {
    Table table = warehouse.table(name);
    for (int i = 0; i < commits; i++) {
      table.updateProperties().set("comment", UUID.randomUUID().toString()).commit();
    }
  }

  private static List<Path> metadataFiles(Table table) throws IOException {
    try (Stream<Path> files = Files.list(Path.of(URI.create(table.location() + "/metadata")))) {
      return files.filter(file -> MetadataFileName.versionOf(file.toString()) >= 0).toList();
    }
  }
}
