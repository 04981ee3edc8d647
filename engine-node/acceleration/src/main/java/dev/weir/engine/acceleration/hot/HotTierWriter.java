package dev.weir.engine.acceleration.hot;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.hot.HotContents;
import dev.weir.engine.execution.hot.HotDatabase;
import dev.weir.engine.execution.hot.HotDatabaseBuilder;
import dev.weir.engine.execution.hot.HotWrite;
import dev.weir.engine.planner.FilePlanner;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes and refreshes hot tier files within the size limit. Thread-safe. */
final class HotTierWriter {
  private static final Logger LOG = LoggerFactory.getLogger(HotTierWriter.class);

  /**
   * Assumed size of a hot tier file relative to the Parquet data; measured values range from 0.6 to
   * 2.
   */
  private static final double GROWTH = 2;

  private final HotDatabaseBuilder builder;
  private final FilePlanner planner;
  private final HotTierIndex index;
  private final HotTierFiles files;
  private final HotTierMetrics metrics;

  HotTierWriter(
      HotDatabaseBuilder builder,
      FilePlanner planner,
      HotTierIndex index,
      HotTierFiles files,
      HotTierMetrics metrics) {
    this.builder = builder;
    this.planner = planner;
    this.index = index;
    this.files = files;
    this.metrics = metrics;
  }

  /**
   * Writes a new file with these columns and those of the file that it replaces, if there is space.
   *
   * @param usedBeforeMillis files that were read since this time are not evicted
   */
  void fill(ResolvedTable table, Set<Integer> columns, long usedBeforeMillis, HotWrite write)
      throws IOException {
    long startNanos = System.nanoTime();
    HotDatabaseBuilder.Source source = source(table, columns, index.findPrevious(table));
    if (!files.makeRoom(estimate(source, source.planned().rowsTotal()), usedBeforeMillis)) {
      return;
    }
    HotDatabase database = builder.fill(source, files.directory(), files.nextNumber(), write);
    long bytes = database.bytes();
    if (!files.makeRoom(bytes, usedBeforeMillis)) {
      database.close();
      return;
    }
    double seconds = secondsSince(startNanos);
    index.add(new HotTierEntry(database, System.currentTimeMillis()));
    metrics.filled(seconds, false);
    LOG.info(
        "loaded columns into the hot tier: table=%s snapshot=%d columns=%d bytes=%d seconds=%.2f"
            .formatted(
                table.name(),
                table.snapshot().snapshotId(),
                source.columns().size(),
                bytes,
                seconds));
  }

  /**
   * Applies commits and schema changes to the table's file.
   *
   * @param budgetNanos the highest acceptable estimate of the cost
   * @return whether the file now serves the read
   */
  boolean refresh(ResolvedTable table, Set<Integer> columns, double budgetNanos, HotWrite write)
      throws IOException, InterruptedException {
    HotTierEntry entry = index.findPrevious(table);
    if (entry == null || !entry.mayReach(table, columns)) {
      return false;
    }
    HotDatabaseBuilder.Source source = source(table, columns, entry);
    HotContents.Changes changes = entry.contents().changesTo(source);
    if (changes.rowsRemoved() > HotTierEntry.REPLACED_SHARE_MAX * entry.contents().rows()) {
      entry.markUnreachable(table);
      return false;
    }
    if (HotTierCosts.ofRefresh(source, changes) <= budgetNanos
        && index.tryLock(entry, it -> !it.serves(table, columns) && it.mayReach(table, columns))) {
      try {
        if (files.makeRoom(estimate(source, changes.rowsAdded()), Long.MAX_VALUE)) {
          apply(entry, source, write);
        }
      } finally {
        index.release(entry);
      }
      files.enforceLimit();
    }
    return entry.serves(table, columns);
  }

  private void apply(HotTierEntry entry, HotDatabaseBuilder.Source source, HotWrite write)
      throws IOException {
    long startNanos = System.nanoTime();
    try {
      builder.refresh(entry.database(), source, write);
      metrics.filled(secondsSince(startNanos), true);
    } catch (HotDatabaseBuilder.RowsMissingException e) {
      entry.markUnreachable(source.table());
    } catch (IOException e) {
      index.retire(entry);
      throw e;
    } finally {
      index.resize(entry, entry.database().bytes());
    }
  }

  private HotDatabaseBuilder.Source source(
      ResolvedTable table, Set<Integer> columns, @Nullable HotTierEntry previous) {
    Set<Integer> stored = previous == null ? Set.of() : previous.contents().columnsOf(table);
    List<NestedField> fields =
        table.schema().columns().stream()
            .filter(field -> columns.contains(field.fieldId()) || stored.contains(field.fieldId()))
            .toList();
    return new HotDatabaseBuilder.Source(
        table, fields, planner.plan(table, Expressions.alwaysTrue()));
  }

  private static long estimate(HotDatabaseBuilder.Source source, long rows) {
    Map<Integer, HotTierCosts.Column> costs = HotTierCosts.of(source.table(), source.planned());
    double width =
        source.columns().stream().mapToDouble(field -> costs.get(field.fieldId()).width()).sum();
    return (long) (GROWTH * width * rows);
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / (double) TimeUnit.SECONDS.toNanos(1);
  }
}
