package dev.weir.engine.stream.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Sets;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.engine.write.TestingStatements;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Thins a real table, and compares the remaining files with those that its snapshots reference. */
class SnapshotThinnerIT {
  private static final MaintenanceConfig CONFIG =
      new MaintenanceConfig(
          Duration.ZERO,
          Duration.ZERO,
          Duration.ZERO,
          Duration.ZERO,
          Duration.ZERO,
          Duration.ZERO,
          1,
          Duration.ofMinutes(15));

  @TempDir Path folder;

  @Test
  void shouldDeleteExactlyTheFilesOfRemovedSnapshotsAfterTheDelay() throws Exception {
    try (TestingStatements db = new TestingStatements(folder)) {
      // Given
      ObjectStore store = db.engine().warehouse().store();
      DelayedDeletions deletions = new DelayedDeletions(store);
      SnapshotThinner thinner =
          new SnapshotThinner(
              CONFIG,
              new MetaServiceCalls(db.engine().warehouse().meta().stub()),
              new StatementHolds(store),
              deletions);
      db.run("CREATE TABLE t PRIMARY KEY (id) AS SELECT range AS id, 0 AS n FROM range(100)");
      thinner.thin(db.table("t"), Instant.now());
      Map<Long, List<String>> rows = new HashMap<>();
      for (int round = 1; round <= 12; round++) {
        db.run(
            round % 4 == 0
                ? "OPTIMIZE TABLE t"
                : "UPDATE t SET n = n + 1 WHERE id % 50 = " + round);
        long id = db.table("t").currentSnapshot().snapshotId();
        rows.put(id, db.rows("SELECT sum(n), count(*) FROM t"));
        if (round == 6) {
          db.table("t").manageSnapshots().createTag("audit", id).commit();
        }
      }
      Set<String> before = storedFiles(store);
      Instant now = Instant.now();

      // When a statement of another gateway holds the snapshots
      StatementHolds other = new StatementHolds(store);
      other.publish(
          StreamSupport.stream(db.table("t").snapshots().spliterator(), false)
              .map(snapshot -> Instant.ofEpochMilli(snapshot.timestampMillis()))
              .toList());
      thinner.thin(db.table("t"), now);

      // Then
      assertThat(db.table("t").snapshots()).hasSize(13);

      // When it has ended
      Table whole = db.table("t");
      TableMetadata base = ((BaseTable) whole).operations().current();
      Set<String> referenced = referencedFiles(whole);
      other.publish(List.of());
      thinner.thin(db.table("t"), now);
      deletions.deleteDue(now.plusSeconds(60));

      // Then the first, the tagged and the current snapshot remain, and the last of a minute
      Table table = db.table("t");
      assertThat(table.snapshots()).hasSizeBetween(3, 5);
      TableMetadata after = ((BaseTable) table).operations().current();
      List<Snapshot> removed =
          base.snapshots().stream()
              .filter(old -> after.snapshot(old.snapshotId()) == null)
              .toList();
      assertThat(UnreferencedFiles.find(base, removed, after, table.io()))
          .isEqualTo(Sets.difference(referenced, referencedFiles(table)));
      assertThat(storedFiles(store)).isEqualTo(before);
      deletions.deleteDue(now.plus(CONFIG.deleteDelay()));
      assertThat(storedFiles(store))
          .containsExactlyInAnyOrderElementsOf(
              Sets.filter(referencedFiles(table), file -> file.endsWith(".parquet")))
          .hasSizeLessThan(before.size());
      Snapshot tagged = table.snapshot("audit");
      String at = "SELECT sum(n), count(*) FROM t AT (TIMESTAMP => '%s')";
      Instant then = Instant.ofEpochMilli(tagged.timestampMillis());
      assertThat(db.rows(at.formatted(then))).isEqualTo(rows.get(tagged.snapshotId()));
      assertThat(db.rows("SELECT sum(n), count(*) FROM t")).containsExactly("18,100");
      Snapshot beforeGap =
          ThinnedHistory.ancestors(after).stream()
              .filter(snapshot -> !snapshot.equals(table.currentSnapshot()))
              .filter(snapshot -> !hasChild(table, snapshot))
              .findFirst()
              .orElseThrow();
      assertThatThrownBy(
              () -> db.rows(at.formatted(Instant.ofEpochMilli(beforeGap.timestampMillis() + 1))))
          .hasMessageContaining("is thinned");
    }
  }

  @Test
  void shouldServeIncrementalScansOnlyWithoutThinning() throws Exception {
    try (TestingStatements db = new TestingStatements(folder)) {
      // Given
      ObjectStore store = db.engine().warehouse().store();
      SnapshotThinner thinner =
          new SnapshotThinner(
              CONFIG,
              new MetaServiceCalls(db.engine().warehouse().meta().stub()),
              new StatementHolds(store),
              new DelayedDeletions(store));
      db.run("CREATE TABLE t WITH (snapshot_thinning = FALSE) AS SELECT 0 AS id");
      long start = db.table("t").currentSnapshot().snapshotId();

      // When
      for (int id = 1; id <= 6; id++) {
        db.run("INSERT INTO t VALUES (" + id + ")");
        thinner.thin(db.table("t"), Instant.now());
      }

      // Then
      assertThat(db.table("t").newIncrementalAppendScan().fromSnapshotExclusive(start).planFiles())
          .hasSize(6);
      assertThat(db.table("t").currentSnapshot().dataManifests(db.table("t").io())).hasSize(7);
      assertThat(db.run("SHOW CREATE TABLE t").rows().toString())
          .containsPattern("snapshot_thinning = '?false");
      assertThatThrownBy(() -> db.run("ALTER TABLE t SET (snapshot_thinning = 'never')"))
          .hasMessage("snapshot_thinning cannot be never");

      // When the option is reset
      db.run("ALTER TABLE t SET (snapshot_thinning = '')");
      thinner.thin(db.table("t"), Instant.now());

      // Then
      assertThatThrownBy(
              () ->
                  db.table("t").newIncrementalAppendScan().fromSnapshotExclusive(start).planFiles())
          .hasMessageContaining("not a parent ancestor");
      for (int id = 7; id <= 10; id++) {
        db.run("INSERT INTO t VALUES (" + id + ")");
        assertThat(db.table("t").currentSnapshot().dataManifests(db.table("t").io()))
            .hasSizeLessThan(4);
      }
      assertThat(db.rows("SELECT count(*), sum(id) FROM t")).containsExactly("11,55");
    }
  }

  private static boolean hasChild(Table table, Snapshot parent) {
    return StreamSupport.stream(table.snapshots().spliterator(), false)
        .anyMatch(snapshot -> Objects.equals(snapshot.parentId(), parent.snapshotId()));
  }

  /** The testing catalog keeps manifests in memory, so the store has only data and delete files. */
  private static Set<String> storedFiles(ObjectStore store) throws IOException {
    return store.list("", "", 1_000).stream()
        .map(object -> store.locationOf(object.key()))
        .filter(location -> location.endsWith(".parquet"))
        .collect(Collectors.toSet());
  }

  private static Set<String> referencedFiles(Table table) {
    Set<String> files = new HashSet<>();
    for (Snapshot snapshot : table.snapshots()) {
      files.add(snapshot.manifestListLocation());
      snapshot.allManifests(table.io()).forEach(manifest -> files.add(manifest.path()));
      for (FileScanTask task : StoredFiles.all(table, snapshot)) {
        files.add(task.file().location());
        task.deletes().forEach(delete -> files.add(delete.location()));
      }
    }
    return files;
  }
}
