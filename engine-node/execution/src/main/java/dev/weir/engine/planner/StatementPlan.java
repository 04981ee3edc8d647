package dev.weir.engine.planner;

import dev.weir.contracts.query.RollupUse;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.jspecify.annotations.Nullable;

/**
 * The scan plan of a statement.
 *
 * @param resolution the statement's relations
 * @param tables the scan plan of each table
 * @param hot the tables that are read from the hot tier or from fetched rows instead of data files
 * @param streamed the tables whose data files do not fit in the file cache
 * @param rollup the rollups that are read, or why none is; null if the statement has no aggregate
 */
public record StatementPlan(
    Resolution resolution,
    Map<RelationKey, PlannedTable> tables,
    Map<RelationKey, HotScan> hot,
    Map<RelationKey, StreamedScan> streamed,
    @Nullable RollupUse rollup) {
  /** Creates a plan that streams no table. */
  public StatementPlan(
      Resolution resolution, Map<RelationKey, PlannedTable> tables, Map<RelationKey, HotScan> hot) {
    this(resolution, tables, hot, Map.of(), null);
  }

  /** Returns a copy with the given streamed tables. */
  public StatementPlan withStreamed(Map<RelationKey, StreamedScan> scans) {
    return new StatementPlan(resolution, tables, hot, scans, rollup);
  }

  /** Returns a copy with the given use of rollups. */
  public StatementPlan withRollup(@Nullable RollupUse use) {
    return new StatementPlan(resolution, tables, hot, streamed, use);
  }

  /** Returns the plan that reads all rows of the given files as the statement's only table. */
  public static StatementPlan ofFiles(Resolution resolution, List<DataFile> files) {
    ResolvedTable table = resolution.tables().getFirst();
    long rows = files.stream().mapToLong(DataFile::recordCount).sum();
    long bytes = files.stream().mapToLong(DataFile::fileSizeInBytes).sum();
    PlannedTable planned =
        new PlannedTable(files, Expressions.alwaysTrue(), files.size(), rows, bytes, Map.of());
    RelationKey key =
        resolution.relations().keySet().stream()
            .filter(each -> table.equals(resolution.relations().get(each)))
            .findFirst()
            .orElseThrow();
    return new StatementPlan(resolution, Map.of(key, planned), Map.of());
  }

  /**
   * Returns the data file reads. A file shared by two snapshots of a table appears twice.
   *
   * @param columns the columns that the statement may read, by table; null for all columns
   */
  public List<FileRead> reads(@Nullable Map<RelationKey, Set<Integer>> columns) {
    List<FileRead> reads = new ArrayList<>();
    tables.forEach(
        (key, table) -> {
          if (!hot.containsKey(key)) {
            Set<Integer> read = columns == null ? null : columns.getOrDefault(key, Set.of());
            NeededRows rows = columns == null ? null : rows(key, table);
            for (DataFile file : table.files()) {
              reads.add(new FileRead(file, read, rows));
            }
          }
        });
    return reads;
  }

  private @Nullable NeededRows rows(RelationKey key, PlannedTable planned) {
    return planned.predicate().op() != Expression.Operation.TRUE
            && resolution.relations().get(key) instanceof ResolvedTable table
        ? new NeededRows(table.schema(), planned.predicate())
        : null;
  }

  /** Returns the number of data files that are read, across all tables. */
  public int filesRead() {
    return tables.entrySet().stream()
        .filter(table -> !hot.containsKey(table.getKey()))
        .mapToInt(table -> table.getValue().files().size())
        .sum();
  }

  /** Runs an action for each table that is read from its data files. */
  public void forEachCold(BiConsumer<ResolvedTable, PlannedTable> action) {
    tables.forEach(
        (key, planned) -> {
          if (!hot.containsKey(key)
              && resolution.relations().get(key) instanceof ResolvedTable table) {
            action.accept(table, planned);
          }
        });
  }

  /**
   * Returns the total number of data files in the table snapshots that the statement reads,
   * including skipped files.
   */
  public int filesTotal() {
    return tables.values().stream().mapToInt(PlannedTable::filesTotal).sum();
  }

  /**
   * Returns the total number of rows in the table snapshots that the statement reads, including
   * rows of skipped files.
   */
  public long rowsTotal() {
    return tables.values().stream().mapToLong(PlannedTable::rowsTotal).sum();
  }
}
