package dev.weir.worker.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.storage.iceberg.SnapshotTags;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.inmemory.InMemoryCatalog;
import org.apache.iceberg.inmemory.InMemoryFileIO;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;

class SnapshotExpirationTest {
  private static final Instant NEXT_MONTH = Instant.now().plus(Duration.ofDays(30));

  /** Creates a table with three snapshots. */
  private static Table table(Map<String, String> properties) {
    InMemoryCatalog catalog = new InMemoryCatalog();
    catalog.initialize("test", Map.of());
    catalog.createNamespace(Namespace.of("default"));
    Schema schema = new Schema(Types.NestedField.required(1, "id", Types.LongType.get()));
    Table table =
        catalog
            .buildTable(TableIdentifier.of("default", "t"), schema)
            .withProperties(properties)
            .create();
    for (int i = 0; i < 3; i++) {
      long before = System.currentTimeMillis();
      while (System.currentTimeMillis() == before) {
        Thread.onSpinWait();
      }
      table.newAppend().commit();
    }
    return table;
  }

  @Test
  void shouldRetainAllSnapshotsWithoutARetentionPeriod() {
    assertThat(SnapshotExpiration.count(table(Map.of()), NEXT_MONTH)).isZero();
  }

  @Test
  void shouldExpireNothingWhenGarbageCollectionIsDisabled() {
    Table table =
        table(
            Map.of(TableProperties.MAX_SNAPSHOT_AGE_MS, "1", TableProperties.GC_ENABLED, "false"));

    assertThat(SnapshotExpiration.count(table, NEXT_MONTH)).isZero();
  }

  @Test
  void shouldNotCountSnapshotsThatTagsAndBranchesRetain() {
    Table table = table(Map.of(TableProperties.MAX_SNAPSHOT_AGE_MS, "1"));
    table.manageSnapshots().createTag("audit", table.history().get(0).snapshotId()).commit();
    assertThat(SnapshotExpiration.count(table, NEXT_MONTH)).isEqualTo(1);

    table.manageSnapshots().createBranch("test", table.history().get(1).snapshotId()).commit();
    assertThat(SnapshotExpiration.count(table, NEXT_MONTH)).isZero();
  }

  @Test
  void shouldRemoveOnlyExpiredTags() {
    Table table = table(Map.of());
    long id = table.currentSnapshot().snapshotId();
    table
        .manageSnapshots()
        .createTag("lasting", id)
        .createTag("daily", id)
        .setMaxRefAgeMs("daily", 86_400_000)
        .commit();

    SnapshotTags.removeExpired(table, Instant.now());
    assertThat(table.refs()).containsKey("daily");
    SnapshotTags.removeExpired(table, NEXT_MONTH);
    assertThat(table.refs()).containsOnlyKeys("main", "lasting");
  }

  @Test
  void shouldDeleteOnlyFilesInTheLocationOfTheTable() {
    Table table = table(Map.of(TableProperties.MAX_SNAPSHOT_AGE_MS, "1"));
    InMemoryFileIO io = (InMemoryFileIO) table.io();
    String own = table.location() + "/data/own.parquet";
    List<String> foreign =
        List.of(table.location() + "2/data/a.parquet", table.location() + "/../u/data/b.parquet");
    for (String path : List.of(own, foreign.get(0), foreign.get(1))) {
      io.addFile(path, new byte[1]);
      table
          .newAppend()
          .appendFile(
              DataFiles.builder(table.spec())
                  .withPath(path)
                  .withFileSizeInBytes(1)
                  .withRecordCount(1)
                  .build())
          .commit();
    }
    table.newDelete().deleteFromRowFilter(Expressions.alwaysTrue()).commit();
    long deleted = table.currentSnapshot().timestampMillis();
    while (System.currentTimeMillis() <= deleted) {
      Thread.onSpinWait();
    }
    table.newAppend().commit();

    SnapshotExpiration.expire(table, NEXT_MONTH);

    assertThat(table.snapshots()).hasSize(1);
    assertThat(io.fileExists(own)).isFalse();
    assertThat(foreign).allMatch(io::fileExists);
  }

  @Test
  void shouldExpireAThinnedHistoryAndRetainTheLiveFiles() {
    // Given a file that was added before a gap, and whose manifest was replaced
    Table table = table(Map.of(TableProperties.MAX_SNAPSHOT_AGE_MS, "1"));
    table
        .manageSnapshots()
        .createTag(ThinnedHistory.TAG, table.history().getFirst().snapshotId())
        .commit();
    InMemoryFileIO io = (InMemoryFileIO) table.io();
    String live = table.location() + "/data/live.parquet";
    io.addFile(live, new byte[1]);
    table
        .newAppend()
        .appendFile(
            DataFiles.builder(table.spec())
                .withPath(live)
                .withFileSizeInBytes(1)
                .withRecordCount(1)
                .build())
        .commit();
    table.rewriteManifests().clusterBy(file -> "all").commit();
    Snapshot gap = table.currentSnapshot();
    while (System.currentTimeMillis() <= gap.timestampMillis()) {
      Thread.onSpinWait();
    }
    table.newAppend().commit();
    table.expireSnapshots().expireOlderThan(0).expireSnapshotId(gap.snapshotId()).commit();
    assertThat(MaintenancePlanner.need(table, true, NEXT_MONTH)).isPositive();

    // When
    SnapshotExpiration.expire(table, NEXT_MONTH);

    // Then
    assertThat(table.snapshots()).containsExactly(table.snapshot(ThinnedHistory.TAG));
    assertThat(io.fileExists(live)).isTrue();
    assertThat(MaintenancePlanner.need(table, true, NEXT_MONTH)).isZero();
  }

  @Test
  void shouldExpireSnapshotsBeyondTheRetentionPeriod() {
    Map<String, String> days = Map.of(TableProperties.MAX_SNAPSHOT_AGE_MS, "86400000");
    assertThat(SnapshotExpiration.count(table(days), NEXT_MONTH)).isEqualTo(2);
    assertThat(SnapshotExpiration.count(table(days), Instant.now())).isZero();
  }
}
