package dev.weir.engine.write.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.engine.write.TestingStatements;
import dev.weir.engine.write.file.RowLocator;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.StreamStateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.TableMetadata;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the newest write wins in a table with a version column, also after a delete. */
class TombstonesIT {
  private static TestingStatements db;

  @BeforeAll
  static void open(@TempDir Path folder) throws IOException {
    db = new TestingStatements(folder);
  }

  @AfterAll
  static void close() throws IOException {
    db.close();
  }

  @BeforeEach
  void create() throws InterruptedException, IOException {
    db.run("DROP TABLE IF EXISTS t");
    // The test catalog gives the next table the same location.
    store().delete(store().list("warehouse/", "", 1_000).stream().map(ObjectInfo::key).toList());
    db.run(
        "CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER, name VARCHAR) WITH (version_column = 'v')");
  }

  private static TestingChanges changes() {
    return new TestingChanges(db);
  }

  private static List<String> rows() {
    return db.rows("SELECT id, name FROM t ORDER BY id");
  }

  private static TableMetadata metadata() {
    return ((HasTableOperations) db.table("t")).operations().current();
  }

  private static ObjectStore store() {
    return db.engine().warehouse().store();
  }

  @Test
  void shouldCompareTimestampsInMicroseconds() throws Exception {
    db.run(
        "CREATE OR REPLACE TABLE t (id INTEGER PRIMARY KEY, v TIMESTAMPTZ, name VARCHAR)"
            + " WITH (version_column = 'v')");
    String first = "1969-12-31T23:59:59.000001Z";
    String second = "1969-12-31T23:59:59.000002Z";

    changes().upsert(1, second, "new").upsert(1, first, "old").upsert(2, second, "new").apply();
    changes().upsert(3, "infinity", "new").upsert(3, second, "old").apply();
    changes().upsert(1, first, "late").upsert(2, second, "tie").delete(3, second).apply();

    assertThat(rows()).containsExactly("1,new", "2,tie", "3,new");
  }

  @Test
  void shouldNotReviveADeletedKeyAfterItsColumnsChange() throws Exception {
    changes().upsert(1, 5, "a").upsert(2, 5, "b").apply();
    changes().delete(1, 10).delete(2).delete(3, 10).apply();
    db.run("ALTER TABLE t RENAME COLUMN v TO w");
    db.run("ALTER TABLE t ALTER COLUMN w TYPE BIGINT");

    changes().upsert(1, 9, "late").upsert(2, 4, "late").upsert(3, 9, "late").apply();
    assertThat(rows()).isEmpty();

    changes().upsert(1, 11, "new").upsert(2, 6, "new").apply();
    assertThat(rows()).containsExactly("1,new", "2,new");
  }

  @Test
  void shouldShadowOnlyRowsThatTheDeletingSenderCanSee() throws Exception {
    changes().under("name = 'mine'").delete(1, 100).delete(2, 100).apply();

    changes().upsert(1, 1, "mine").upsert(2, 1, "theirs").apply();

    assertThat(rows()).containsExactly("2,theirs");
  }

  @Test
  void shouldForgetTombstonesWhenTheTableIsReplaced() throws Exception {
    changes().delete(1, 10).apply();
    db.run(
        "CREATE OR REPLACE TABLE t (id INTEGER PRIMARY KEY, v INTEGER, name VARCHAR)"
            + " WITH (version_column = 'v')");

    changes().upsert(1, 1, "a").apply();

    assertThat(rows()).containsExactly("1,a");
  }

  @Test
  void shouldReturnToTheTombstonesOfARestoredSnapshot() throws Exception {
    changes().upsert(1, 1, "a").delete(2, 50).apply();
    long early = metadata().currentSnapshot().snapshotId();
    changes().delete(3, 99).apply();
    changes().delete(1, 99).apply();
    long late = metadata().currentSnapshot().snapshotId();

    db.run("RESTORE TABLE t TO VERSION " + early);
    assertThat(upsertAll()).containsExactly("1,b", "3,b");
    db.run("TRUNCATE t");
    changes().delete(3, 99).apply();
    assertThat(upsertAll()).containsExactly("1,b", "2,b");
    db.run("RESTORE TABLE t TO VERSION " + late);
    assertThat(upsertAll()).isEmpty();
  }

  @Test
  void shouldReadAndMergeTombstonesWithoutSequenceNumbers() throws Exception {
    changes().delete(1, 10).apply();
    Path file =
        store()
            .localPath(store().keyOf(StreamStateFiles.locations(metadata()).getFirst()))
            .orElseThrow();
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = duck.createStatement()) {
      statement.execute(
          "CREATE TABLE old AS SELECT * EXCLUDE (weir_snapshot_sequence) FROM '" + file + "'");
      int id = StateFileSet.FIRST_FIELD_ID;
      statement.execute(
          "COPY old TO '%s' (FIELD_IDS {%s: 1, weir_version: %s, weir_row_filter: %s, weir_expires: %s})"
              .formatted(file, RowLocator.keyName(0), id, id + 1, id - 1));
    }

    assertThat(upsertAll()).containsExactly("2,b", "3,b");
    for (int i = 0; i < 8; i++) {
      changes().delete(2, 10 + i).apply();
    }
    assertThat(upsertAll()).containsExactly("3,b");
    db.run("TRUNCATE t");
    assertThat(upsertAll()).hasSize(3);
  }

  @Test
  void shouldKeepTheVersionColumnAndTombstonesInARebuild() throws Exception {
    changes().upsert(1, 5, "a").delete(2, 50).apply();

    db.run("CREATE OR REPLACE TABLE t PRIMARY KEY (id) PARTITION BY (name) AS FROM t");
    assertThat(upsertAll()).containsExactly("1,a", "3,b");
    assertThat(db.warningsOf("CREATE OR REPLACE TABLE t AS FROM t"))
        .singleElement()
        .asString()
        .contains("version_column v");
  }

  private static List<String> upsertAll() throws Exception {
    changes().upsert(1, 2, "b").upsert(2, 2, "b").upsert(3, 2, "b").apply();
    return rows();
  }

  @Test
  void shouldMergeFilesAndDeleteTheSupersededOnes() throws Exception {
    for (int id = 0; id < 10; id++) {
      changes().delete(id, 10).apply();
    }
    StreamStateFiles state = StreamStateFiles.of(metadata().properties());
    assertThat(state.tombstones())
        .extracting(StreamStateFiles.Entry::rows)
        .containsExactly(8L, 1L, 1L);
    assertThat(StreamStateFiles.findObsolete(store(), metadata(), Instant.EPOCH)).isEmpty();
    List<ObjectInfo> superseded = StreamStateFiles.findObsolete(store(), metadata(), Instant.now());
    assertThat(superseded).hasSize(8);

    // When the files and the last sweep are old.
    for (ObjectInfo file : superseded) {
      assertThat(store().localPath(file.key()).orElseThrow().toFile().setLastModified(1)).isTrue();
    }
    StreamStateFiles due =
        new StreamStateFiles(state.tombstoneColumns(), state.tombstones(), List.of(), 1);
    db.table("t").updateProperties().set(StreamStateFiles.PROPERTY, due.toJson()).commit();
    changes().upsert(0, 9, "late").upsert(9, 9, "late").apply();

    assertThat(rows()).isEmpty();
    assertThat(StreamStateFiles.findObsolete(store(), metadata(), Instant.now())).isEmpty();
  }

  @Test
  @Timeout(60)
  void shouldDeleteExpiredTombstones() throws Exception {
    db.run("ALTER TABLE t SET (tombstone_retention = '1 second')");
    changes().delete(1, 10).apply();
    String file =
        StreamStateFiles.of(metadata().properties())
            .tombstones()
            .getFirst()
            .location(metadata().location());
    while (!StreamStateFiles.locations(metadata()).isEmpty()) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
    assertThat(StreamStateFiles.findObsolete(store(), metadata(), Instant.EPOCH)).hasSize(1);

    changes().upsert(1, 9, "late").apply();

    assertThat(rows()).containsExactly("1,late");
    assertThat(store().head(store().keyOf(file))).isEmpty();
  }
}
