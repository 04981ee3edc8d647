package dev.weir.engine.write.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.engine.stream.maintenance.MaintenanceConfig;
import dev.weir.engine.stream.maintenance.StreamMaintenance;
import dev.weir.engine.write.TestingStatements;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.storage.iceberg.FileKeyRange;
import dev.weir.storage.iceberg.KeyRanges;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Applies inserts and updates of random keys to a table that is maintained at the same time. */
@Tag("long")
@Timeout(1_800)
class StreamedTableIT {
  private static final int COMMITS = 150;
  private static final int ROWS = 2_000;

  /** The table reaches about three files of this size. */
  private static final long TARGET_BYTES = 4L * COMMITS * ROWS;

  private static final MaintenanceConfig CONFIG =
      new MaintenanceConfig(
          Duration.ofMillis(200),
          Duration.ofSeconds(10),
          Duration.ofSeconds(1),
          Duration.ZERO,
          Duration.ofSeconds(2),
          Duration.ofSeconds(5),
          20,
          Duration.ofMinutes(1));

  @TempDir Path folder;

  @Test
  void shouldKeepFewFilesAndEndInDisjointRangesWithoutDeletes() throws Exception {
    try (TestingStatements db = new TestingStatements(folder);
        StreamMaintenance maintenance =
            new StreamMaintenance(
                CONFIG,
                db::data,
                caller -> db.engine().warehouse().meta().catalog(),
                new MetaServiceCalls(db.engine().warehouse().meta().stub()),
                db.engine().warehouse().store(),
                TestingStatements.ADMIN)) {
      maintenance.start(age -> List.of());
      // Given
      db.run(
          "CREATE TABLE t (id BIGINT PRIMARY KEY, n BIGINT, s VARCHAR) WITH (commit_interval = '1s',"
              + " row_group_rows = 2048, target_file_size = "
              + TARGET_BYTES
              + ")");
      Random random = new Random(1);
      long[] values = new long[COMMITS * ROWS];
      int keys = 0;
      long filesMax = 0;

      // When
      for (int commit = 0; commit < COMMITS; commit++) {
        TestingChanges changes = new TestingChanges(db);
        for (int row = 0; row < ROWS; row++) {
          int key = row % 5 == 4 ? random.nextInt(keys) : keys++;
          values[key] = random.nextInt();
          changes.upsert((long) key, values[key], Long.toHexString(random.nextLong()) + row);
        }
        changes.apply();
        maintenance.afterCommit(TableIdentifier.of("default", "t"), null);
        filesMax = Math.max(filesMax, total(db.table("t"), SnapshotSummary.TOTAL_DATA_FILES_PROP));
      }
      while (maintenance.isActive()) {
        LockSupport.parkNanos(10_000_000);
      }

      // Then
      Table table = db.table("t");
      assertThat(db.rows("SELECT count(*), sum(n)::BIGINT FROM t"))
          .containsExactly(keys + "," + LongStream.of(values).sum());
      assertThat(filesMax).isLessThanOrEqualTo(50);
      assertThat(total(table, SnapshotSummary.TOTAL_DELETE_FILES_PROP)).isZero();
      assertThat(ThinnedHistory.bySequence(((BaseTable) table).operations().current()))
          .hasSizeLessThan(COMMITS);
      List<FileKeyRange> files =
          KeyRanges.byPartition(table, StoredFiles.all(table, table.currentSnapshot())).getFirst();
      List<FileKeyRange> large = files.stream().filter(file -> file.isLarge(TARGET_BYTES)).toList();
      assertThat(large).hasSizeGreaterThanOrEqualTo(Math.max(2, files.size() - 1));
      assertThat(KeyRanges.countOverlaps(large).values()).containsOnly(0);
    }
  }

  private static long total(Table table, String name) {
    return Long.parseLong(table.currentSnapshot().summary().getOrDefault(name, "0"));
  }
}
