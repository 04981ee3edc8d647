package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.engine.write.maintenance.OrphanSweep;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.staging.StagingArea;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.UncalledHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.ManifestFiles;
import org.apache.iceberg.ManifestWriter;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.io.CloseableIterable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests tables whose snapshots reference files outside their location, which any Iceberg client can
 * commit.
 */
class ForeignFilesIT {
  @TempDir Path folder;
  private TestingStatements db;

  @BeforeEach
  void open() throws Exception {
    db = new TestingStatements(folder);
    db.run("CREATE TABLE secret (id INTEGER PRIMARY KEY, v VARCHAR)");
    db.run("INSERT INTO secret VALUES (1, 'hidden'), (2, 'hidden')");
    db.run("CREATE TABLE mine (id INTEGER PRIMARY KEY, v VARCHAR)");
    db.run("INSERT INTO mine VALUES (5, 'own')");
  }

  @AfterEach
  void close() throws IOException {
    db.close();
  }

  private DataFile fileOf(String table) throws IOException {
    try (CloseableIterable<FileScanTask> files =
        db.table(table).newScan().includeColumnStats().planFiles()) {
      return files.iterator().next().file();
    }
  }

  /** Appends a file at {@code location} with the statistics of an existing file. */
  private void append(String location) throws IOException {
    DataFile real = fileOf("secret");
    Table mine = db.table("mine");
    mine.newAppend()
        .appendFile(
            DataFiles.builder(mine.spec())
                .copy(real)
                .withPath(location)
                .withFormat(FileFormat.PARQUET)
                .build())
        .commit();
  }

  private void assertDenied() {
    for (String sql :
        List.of(
            "INSERT INTO mine VALUES (1, 'x')",
            "INSERT INTO mine VALUES (99, 'x'), (0, 'x')",
            "INSERT OR REPLACE INTO mine VALUES (1, 'x')",
            "UPDATE mine SET v = 'x'",
            "OPTIMIZE TABLE mine",
            "TRUNCATE mine",
            "DELETE FROM mine WHERE id = 1",
            "INSERT INTO secret SELECT id + 100, v FROM mine")) {
      WeirExceptionAssert.by(() -> db.run(sql))
          .has(ErrorCode.PERMISSION_DENIED)
          .lacksText("hidden");
    }
    for (String sql :
        List.of(
            "SELECT * FROM mine",
            "SELECT count(*) FROM mine",
            "SELECT v FROM mine WHERE id = 1",
            "SELECT v FROM mine WHERE id = 5")) {
      WeirExceptionAssert.by(() -> db.rows(sql))
          .has(ErrorCode.PERMISSION_DENIED)
          .hasText("default.mine");
    }
    assertThat(db.rows("SELECT count(*) FROM secret")).containsExactly("2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/etc/passwd",
        "file:///etc/passwd",
        "file:/etc/passwd",
        "http://@HOST@/x.parquet",
        "STORE/warehouse/other/secret/data/x.parquet",
        "STORE/warehouse/default/mine2/x.parquet",
        "MINE/../secret/data/x.parquet",
        "MINE/data/../../secret/x.parquet",
        "MINE",
        "x.parquet",
      })
  void shouldRejectFilesOutsideTheTable(String location) throws Exception {
    String mine = db.table("mine").location();
    try (UncalledHost host = new UncalledHost()) {
      append(
          host.substitute(location)
              .replace("MINE", mine)
              .replace("STORE", "file://" + db.engine().warehouse().folder()));
      assertDenied();
    }
  }

  @Test
  void shouldRejectAFileOfAnotherTable() throws Exception {
    append(fileOf("secret").location());
    assertDenied();
  }

  @Test
  void shouldListAForeignFileButNotReadAForeignManifest() throws Exception {
    append(fileOf("secret").location());
    assertThat(db.run("SHOW FILES FROM mine").rows()).hasSize(2);

    Table secret = db.table("secret");
    Table mine = db.table("mine");
    ManifestWriter<DataFile> manifest =
        ManifestFiles.write(
            2, mine.spec(), mine.io().newOutputFile(secret.location() + "/metadata/m.avro"), null);
    try (manifest) {
      manifest.add(fileOf("secret"));
    }
    mine.newFastAppend().appendManifest(manifest.toManifestFile()).commit();

    WeirExceptionAssert.by(() -> db.run("SHOW FILES FROM mine")).has(ErrorCode.PERMISSION_DENIED);
    assertDenied();
  }

  @Test
  void shouldReadThePreviousSnapshot() throws Exception {
    long good = db.table("mine").currentSnapshot().snapshotId();
    append("/etc/passwd");
    assertDenied();
    assertThat(db.rows("SELECT v FROM mine AT (VERSION => " + good + ")")).containsExactly("own");
    Table mine = db.table("mine");
    mine.manageSnapshots().rollbackTo(good).commit();
    assertThat(db.rows("SELECT v FROM mine")).containsExactly("own");
  }

  @Test
  void shouldSweepOnlyTheFilesInsideOfALocation() throws Exception {
    // Given the journal of a killed write with two orphans, a live file and a foreign file
    ObjectStore store = db.engine().warehouse().store();
    InMemoryCatalog catalog = db.engine().warehouse().meta().catalog();
    catalog.createNamespace(Namespace.of("n"), Map.of("location", store.locationOf("n")));
    String orphan = store.keyOf(db.table("mine").location()) + "/data/orphan.parquet";
    String uncommitted = "n/new/data/orphan.parquet";
    String live = store.keyOf(fileOf("secret").location());
    String foreign = "n-2/data/foreign.parquet";
    for (String key : List.of(orphan, uncommitted, foreign)) {
      var unused = store.put(key, new byte[1], PutCondition.NONE);
    }
    Path root = folder.resolve("killed");
    try (StagingArea staging = StagingArea.open(root);
        StagedWork work = staging.begin("q")) {
      work.journal(List.of(orphan, uncommitted, live, foreign));
      work.retainJournal();
    }

    // When
    new OrphanSweep(store, catalog, catalog).sweep(root, Long.MIN_VALUE);

    // Then
    assertThat(store.head(orphan)).isEmpty();
    assertThat(store.head(uncommitted)).isEmpty();
    assertThat(store.head(live)).isPresent();
    assertThat(store.head(foreign)).isPresent();
  }
}
