package dev.weir.engine.cache.hot;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.HotDatabase;
import dev.weir.engine.execution.duckdb.HotDatabaseBuilder;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.planner.PlannedTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/** Writes columns of a snapshot to a hot tier file. Not thread-safe, except for {@link #cancel}. */
final class HotTierWriter {
  private static final Duration FETCH_TIMEOUT = Duration.ofMinutes(5);

  /**
   * Assumed size of a hot tier file relative to the Parquet data; measured values range from 0.6 to
   * 2.
   */
  private static final double GROWTH = 2;

  /** A file is written anew if more than this share of its rows is in data files that are gone. */
  private static final double REMOVED_SHARE_MAX = 0.25;

  private final Path folder;
  private final HotDatabaseBuilder filler;
  private final FilePlanner planner;
  private long serial;

  HotTierWriter(Path folder, HotDatabaseBuilder filler, FilePlanner planner) {
    this.folder = folder;
    this.filler = filler;
    this.planner = planner;
  }

  /** Returns whether changing a copy of {@code previous} is cheaper than writing all rows. */
  boolean isRefreshable(ResolvedTable table, HotTierEntry previous) {
    PlannedTable now = planner.plan(table, Expressions.alwaysTrue());
    return previous.database().contents().changesTo(now).rowsRemoved()
        <= REMOVED_SHARE_MAX * previous.rows();
  }

  /**
   * Writes the columns to a new hot tier file. Returns null if there is not enough space.
   *
   * @param previous the entry of another snapshot, whose file is copied and changed; null to write
   *     all rows
   * @param hasSpace receives the estimated size in bytes and returns whether that much space is
   *     available
   */
  @Nullable HotTierEntry write(
      ResolvedTable table,
      Set<Integer> columns,
      @Nullable HotTierEntry previous,
      LongPredicate hasSpace)
      throws IOException {
    PlannedTable all = planner.plan(table, Expressions.alwaysTrue());
    List<NestedField> fields =
        table.schema().columns().stream()
            .filter(field -> columns.contains(field.fieldId()))
            .toList();
    HotDatabaseBuilder.Source source =
        new HotDatabaseBuilder.Source(
            table, fields, previous == null ? null : previous.database(), all);
    List<DataFile> files = source.changes().added();
    if (!hasSpace.test(
        estimate(table, all, files, fields) + (previous == null ? 0 : previous.bytes()))) {
      return null;
    }
    HotDatabase database = filler.fill(source, folder, ++serial, Instant.now().plus(FETCH_TIMEOUT));
    return new HotTierEntry(
        HotTierEntry.Key.of(table),
        database,
        fields,
        all.rowsTotal(),
        table.snapshot().sequenceNumber(),
        Files.size(database.file()),
        System.nanoTime());
  }

  private static long estimate(
      ResolvedTable table, PlannedTable all, List<DataFile> files, List<NestedField> fields) {
    Map<Integer, HotTierCosts.Column> costs = HotTierCosts.of(table, all);
    double width = 0;
    for (NestedField field : fields) {
      width += costs.get(field.fieldId()).width();
    }
    long rows = files.stream().mapToLong(DataFile::recordCount).sum();
    return (long) (GROWTH * width * rows);
  }

  /** Cancels the write in progress. May be called from any thread. */
  void cancel() {
    filler.cancel();
  }
}
