package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.database.MetadataDatabase;
import dev.weir.queue.Coordination;
import dev.weir.queue.Job;
import dev.weir.queue.JobFilter;
import dev.weir.queue.JobQueue;
import dev.weir.queue.QueueLimits;
import dev.weir.queue.database.DatabaseCoordination;
import dev.weir.storage.PutCondition;
import dev.weir.worker.maintenance.MaintenancePlanner;
import dev.weir.worker.maintenance.MaintenanceRunner;
import dev.weir.worker.maintenance.VacuumRunner;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobHandler;
import dev.weir.worker.run.JobMetrics;
import dev.weir.worker.run.Worker;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.GenericStatisticsFile;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expressions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that VACUUM deletes the files left by failed writes, and nothing else. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class VacuumIT {
  private Path root;
  private TestingRestWarehouse warehouse;
  private TestingRestWarehouse.Gateway gateway;

  @BeforeAll
  void start(@TempDir Path temp) throws IOException {
    root = temp;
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
  void shouldDeleteOnlyOldUnreferencedTableFiles() throws IOException {
    Table table = create("plain");
    Path data = put(table.location() + "/data/p=1/killed.parquet");
    Path manifest = put(table.location() + "/metadata/killed-m0.avro");
    put(table.location() + "/data/notes.txt");
    put(table.location() + "/import/source.parquet");
    age();
    Path running = put(table.location() + "/data/running.parquet");
    Files.setLastModifiedTime(running, FileTime.from(Instant.now().minus(Duration.ofHours(71))));
    List<Path> before = files();

    assertThat(gateway.rows("VACUUM TABLE plain DRY RUN"))
        .isEqualTo("[[\"default.plain\",2,6,null]]");
    assertThat(files()).isEqualTo(before);
    assertThat(gateway.rows("VACUUM TABLE plain")).isEqualTo("[[\"default.plain\",2,6,null]]");
    assertThat(deletedSince(before)).containsExactlyInAnyOrder(data, manifest);

    assertFails("VACUUM TABLE plain RETAIN 47 HOURS", ErrorCode.STATEMENT_NOT_SUPPORTED);
    assertFails("VACUUM TABLE plain RETAIN 1.5 HOURS FORCE", ErrorCode.SYNTAX_ERROR);
    gateway.rows("VACUUM TABLE plain RETAIN 0 HOURS FORCE");
    assertThat(deletedSince(before)).containsExactlyInAnyOrder(data, manifest, running);
    assertThat(gateway.rows("FROM plain")).isEqualTo("[[1]]");
  }

  @Test
  void shouldRetainEveryKindOfReference() throws IOException {
    Table table = create("referenced");
    String folder = table.location();
    long first = table.currentSnapshot().snapshotId();
    table.manageSnapshots().createTag("audit", first).createBranch("dev", first).commit();
    append(table, "dev", folder + "/data/branch.parquet");
    put(folder + "/data/deletes.parquet");
    table
        .newRowDelta()
        .addDeletes(
            FileMetadata.deleteFileBuilder(table.spec())
                .ofPositionDeletes()
                .withPath(folder + "/data/deletes.parquet")
                .withFileSizeInBytes(3)
                .withRecordCount(1)
                .build())
        .toBranch("dev")
        .commit();
    put(folder + "/metadata/table.stats");
    table
        .updateStatistics()
        .setStatistics(
            new GenericStatisticsFile(first, folder + "/metadata/table.stats", 3, 1, List.of()))
        .commit();
    // This snapshot is referenced only by an older metadata file. A catalog restored from a backup
    // may point to that file.
    append(table, "gone", folder + "/data/expired.parquet");
    long expired = table.snapshot("gone").snapshotId();
    table.manageSnapshots().removeBranch("gone").commit();
    table.expireSnapshots().expireSnapshotId(expired).cleanExpiredFiles(false).commit();
    // Another table references this file, using the path that it had before the data directory was
    // moved.
    put(folder + "/data/borrowed.parquet");
    create("borrower")
        .newAppend()
        .appendFile(
            DataFiles.builder(table.spec())
                .withPath("file:/moved/data/borrowed.parquet")
                .withFileSizeInBytes(3)
                .withRecordCount(1)
                .build())
        .commit();
    Path orphan = put(folder + "/data/orphan.parquet");
    age();
    List<Path> before = files();

    gateway.rows("VACUUM TABLE referenced");

    assertThat(deletedSince(before)).containsExactly(orphan);
  }

  @Test
  void shouldRetainNewerVersionsAfterTheCatalogIsRestored() throws IOException {
    String backup = ((BaseTable) create("restored")).operations().current().metadataFileLocation();
    gateway.rows("INSERT INTO restored VALUES (2)");
    warehouse.catalog().dropTable(TableIdentifier.of("default", "restored"), false);
    warehouse.catalog().registerTable(TableIdentifier.of("default", "restored"), backup);
    age();

    assertThat(gateway.rows("VACUUM TABLE restored"))
        .isEqualTo("[[\"default.restored\",0,0,null]]");
  }

  @Test
  void shouldFollowMetadataThatWasWrittenBeforeTheStoreMoved() throws IOException {
    Table table = create("moved");
    String metadata = ((BaseTable) table).operations().current().metadataFileLocation();
    Path file = warehouse.store().localPath(warehouse.store().keyOf(metadata)).orElseThrow();
    Files.writeString(
        file.resolveSibling("former.metadata.json"),
        Files.readString(file).replace(root.toString(), "/former"));
    Path orphan = put(table.location() + "/data/after-move.parquet");
    age();
    List<Path> before = files();

    gateway.rows("VACUUM TABLE moved");

    assertThat(deletedSince(before)).containsExactly(orphan);
  }

  @Test
  void shouldDeleteExpiredFilesOnceNoMetadataFileReferencesThem() {
    long first = create("expired").currentSnapshot().snapshotId();
    gateway.rows(
        "ALTER TABLE expired SET ('write.metadata.delete-after-commit.enabled' = 'true',"
            + " 'write.metadata.previous-versions-max' = '1')");
    gateway.rows("TRUNCATE expired");
    warehouse
        .table("expired")
        .expireSnapshots()
        .expireSnapshotId(first)
        .cleanExpiredFiles(false)
        .commit();
    String vacuum = "VACUUM TABLE expired RETAIN 0 HOURS FORCE";
    assertThat(gateway.rows(vacuum)).isEqualTo("[[\"default.expired\",0,0,null]]");

    gateway.rows("INSERT INTO expired VALUES (2)");

    // The three files are a data file, its manifest and the manifest list
    assertThat(gateway.rows(vacuum)).startsWith("[[\"default.expired\",3,");
    assertThat(gateway.rows("FROM expired")).isEqualTo("[[2]]");
  }

  @Test
  void shouldSkipSharedLocationsAndTablesWithoutGarbageCollection() throws IOException {
    Table outer = create("enclosing");
    Table inner =
        warehouse
            .catalog()
            .buildTable(TableIdentifier.of("default", "nested"), outer.schema())
            .withLocation(outer.location() + "/data/nested")
            .create();
    Table pinned = create("pinned");
    gateway.rows("ALTER TABLE pinned SET ('gc.enabled' = 'false')");
    List<Path> retained =
        List.of(
            put(inner.location() + "/data/a.parquet"), put(pinned.location() + "/data/b.parquet"));
    age();

    assertThat(gateway.rows("VACUUM WAREHOUSE"))
        .contains("[\"default.enclosing\",0,0,\"its location overlaps")
        .contains("[\"default.nested\",0,0,\"its location overlaps")
        .contains("[\"default.pinned\",0,0,\"gc.enabled is false\"]");
    assertThat(files()).containsAll(retained);
  }

  @Test
  void shouldDeleteNothingWhileTheReferencesOfATableAreUnknown() throws IOException {
    Path orphan = put(create("intact").location() + "/data/left.parquet");
    Table damaged = create("damaged");
    damaged.io().deleteFile(damaged.currentSnapshot().manifestListLocation());
    age();
    List<Path> before = files();

    assertFails("VACUUM WAREHOUSE", ErrorCode.CORRUPT_DATA_FILE);

    assertThat(deletedSince(before)).isEmpty();
    warehouse.catalog().dropTable(TableIdentifier.of("default", "damaged"), false);
    gateway.rows("VACUUM TABLE intact");
    assertThat(deletedSince(before)).containsExactly(orphan);
  }

  @Test
  void shouldDeleteTheManifestsThatRemainOfAPurgedTable() throws Exception {
    // Given manifests that were never committed, and those of another engine's unfinished table
    Table purged = create("purged");
    Snapshot uncommitted = purged.newDelete().deleteFromRowFilter(Expressions.alwaysTrue()).apply();
    Path list = pathOf(uncommitted.manifestListLocation());
    Path metadata = list.getParent();
    String foreign = purged.location() + "-of-another-engine";
    List<Path> retained =
        List.of(
            put(foreign + "/data/part-0.parquet"),
            put(foreign + "/metadata/" + UUID.randomUUID() + "-m0.avro"));
    gateway.rows("DROP TABLE purged PURGE");
    await(() -> namesIn(metadata).stream().noneMatch(name -> name.endsWith(".metadata.json")));

    // When they are younger than the retention, then they remain
    gateway.rows("VACUUM WAREHOUSE");
    assertThat(namesIn(metadata)).hasSize(2).contains(list.getFileName().toString());

    // When they are older
    age();
    gateway.rows("VACUUM WAREHOUSE");

    // Then
    assertThat(namesIn(metadata)).isEmpty();
    assertThat(files()).containsAll(retained);
  }

  @Test
  void shouldDeleteTheDeleteFilesThatRemainOfAPurgedTable() throws IOException {
    // Given copies of a real delete file in folders without metadata
    gateway.rows("CREATE TABLE thinned PRIMARY KEY (id) AS SELECT i AS id FROM range(1000) r(i)");
    gateway.rows("DELETE FROM thinned WHERE id = 1");
    Table table = warehouse.table("thinned");
    String written =
        table.currentSnapshot().addedDeleteFiles(table.io()).iterator().next().location();
    String name = written.substring(written.lastIndexOf('/'), written.lastIndexOf('.'));
    List<Path> left =
        List.of(
            put(table.location() + "-v2/data" + name + ".parquet"),
            put(table.location() + "-v3/data" + name + ".puffin"));
    // A file is retained while a table in the catalog references its name.
    warehouse.catalog().dropTable(TableIdentifier.of("default", "thinned"), false);
    age();

    // When
    gateway.rows("VACUUM WAREHOUSE");

    // Then
    assertThat(files()).doesNotContainAnyElementsOf(left).contains(pathOf(written));
  }

  @Test
  void shouldRequireAnAdministrator() {
    Caller ada = TestingCallers.user("default", "ada", "Ada");
    QueryRequest request = QueryRequest.of(ada, "VACUUM WAREHOUSE", Origin.of(Origin.Kind.REST));

    assertThatThrownBy(() -> gateway.sql().run(request))
        .hasMessageContaining("restricted to administrators");
  }

  @Test
  void shouldSweepDailyAndNotRepeatUselessCompaction() throws Exception {
    // Given an uncommitted CREATE TABLE AS, a dropped table, and files that cannot be merged
    gateway.rows("VACUUM WAREHOUSE RETAIN 0 HOURS FORCE");
    Table dropped = create("dropped");
    String name = "/data/019b5a3c4d5e-0001-0a1b2c3d-0-" + UUID.randomUUID() + ".parquet";
    Path uncommitted = put(dropped.location() + "-uncommitted" + name);
    put(dropped.location() + "-of-another-engine/data/part-0.parquet");
    warehouse.catalog().dropTable(TableIdentifier.of("default", "dropped"), false);
    gateway.rows(
        "CREATE TABLE parts PRIMARY KEY (id) PARTITION BY (id) AS SELECT i AS id FROM range(20) r(i)");
    age();
    List<Path> before = files();

    try (MetadataDatabase database =
            MetadataDatabase.open(DatabaseConfig.onDisk(root.resolve("db")));
        Coordination coordination = new DatabaseCoordination(database, QueueLimits.standard());
        Worker worker = startWorker(coordination.jobs())) {
      // When the planner runs in three consecutive hours of the same day
      JobQueue queue = coordination.jobs();
      MaintenancePlanner planner =
          new MaintenancePlanner(warehouse.meta(), warehouse::catalog, queue);
      List<Job> jobs = List.of();
      for (int hour = 0; hour < 3; hour++) {
        planner.plan(Instant.parse("2030-01-01T00:00:00Z").plus(Duration.ofHours(hour)));
        jobs = awaitJobs(queue);
      }

      // Then
      assertThat(jobs)
          .extracting(job -> job.subject() + " " + job.result())
          .hasSize(2)
          .contains("Table default.parts {\"snapshots\":0}")
          .anyMatch(job -> job.startsWith("Orphan files {\"files\":1,\"bytes\":3,"));
    }
    assertThat(deletedSince(before)).containsExactly(uncommitted);
  }

  private static List<String> namesIn(Path folder) {
    String[] names = folder.toFile().list();
    return names == null ? List.of() : List.of(names);
  }

  private Worker startWorker(JobQueue queue) {
    JobAuthorResolver owners = new JobAuthorResolver(warehouse.meta());
    List<JobHandler> handlers =
        List.of(
            new VacuumRunner(gateway.sql(), owners),
            new MaintenanceRunner(gateway.sql(), owners, warehouse::catalog));
    return new Worker(queue, handlers, "worker", 1, new JobMetrics(new CollectorRegistry(), queue));
  }

  private static List<Job> awaitJobs(JobQueue queue) throws InterruptedException {
    while (true) {
      List<Job> jobs = queue.list(new JobFilter("default", "admin", null, 100));
      if (jobs.stream().allMatch(job -> job.state().isFinal())) {
        return jobs;
      }
      Thread.sleep(20);
    }
  }

  private void assertFails(String sql, ErrorCode code) {
    assertThatThrownBy(() -> gateway.rows(sql))
        .isInstanceOfSatisfying(WeirException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  private Table create(String name) {
    gateway.rows("CREATE TABLE " + name + " PRIMARY KEY (id) AS SELECT 1 AS id");
    return warehouse.table(name);
  }

  private void append(Table table, String branch, String location) throws IOException {
    put(location);
    table
        .newAppend()
        .appendFile(
            DataFiles.builder(table.spec())
                .withPath(location)
                .withFileSizeInBytes(3)
                .withRecordCount(1)
                .build())
        .toBranch(branch)
        .commit();
  }

  private Path put(String location) throws IOException {
    warehouse.store().put(warehouse.store().keyOf(location), new byte[3], PutCondition.IF_ABSENT);
    return pathOf(location);
  }

  private Path pathOf(String location) {
    return warehouse.store().localPath(warehouse.store().keyOf(location)).orElseThrow();
  }

  /** Makes every file older than the default retention. */
  private void age() throws IOException {
    for (Path file : files()) {
      Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(4))));
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(root.resolve("objects"))) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static List<Path> deletedSince(List<Path> before) {
    return before.stream().filter(Files::notExists).toList();
  }
}
