package dev.weir.engine.planner;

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
import org.jspecify.annotations.Nullable;

/**
 * What a statement has to read.
 *
 * @param resolution its relations
 * @param tables what to read of each table
 * @param hot tables that are read from somewhere else than their data files
 */
public record StatementPlan(
    Resolution resolution, Map<RelationKey, PlannedTable> tables, Map<RelationKey, HotScan> hot) {

  /**
   * The data files that are read; one that two states of a table share is there twice.
   *
   * @param columns that the statement may look at, by table; null: all
   */
  public List<FileRead> reads(@Nullable Map<RelationKey, Set<Integer>> columns) {
    List<FileRead> reads = new ArrayList<>();
    tables.forEach(
        (key, table) -> {
          if (!hot.containsKey(key)) {
            Set<Integer> read = columns == null ? null : columns.getOrDefault(key, Set.of());
            NeededRows rows = columns == null ? null : rows(key, table);
            for (DataFile file : table.files()) {
              // Deleted rows are known by their numbers in the whole file.
              boolean whole = rows == null || !table.deletesOf(file).isEmpty();
              reads.add(new FileRead(file, read, whole ? null : rows));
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

  /** Data files of all tables that are read. */
  public int filesRead() {
    return tables.entrySet().stream()
        .filter(table -> !hot.containsKey(table.getKey()))
        .mapToInt(table -> table.getValue().files().size())
        .sum();
  }

  /** Hands on each table whose data files are read. */
  public void forEachCold(BiConsumer<ResolvedTable, PlannedTable> action) {
    tables.forEach(
        (key, planned) -> {
          if (!hot.containsKey(key)
              && resolution.relations().get(key) instanceof ResolvedTable table) {
            action.accept(table, planned);
          }
        });
  }

  /** Data files of all pinned snapshots. */
  public int filesTotal() {
    return tables.values().stream().mapToInt(PlannedTable::filesTotal).sum();
  }

  /** Rows of all pinned snapshots. */
  public long rowsTotal() {
    return tables.values().stream().mapToLong(PlannedTable::rowsTotal).sum();
  }
}
