package dev.weir.engine.planner;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A table that is read from the SQL engine's own format.
 *
 * @param relation what stands for it in a FROM; it has the columns by their names
 * @param columns ids of the columns that it has
 * @param outsideSql what a database outside was asked for it; null for a table of the catalog
 * @param warnings about values that were rounded or converted when they were fetched
 */
public record HotScan(
    String relation, Set<Integer> columns, @Nullable String outsideSql, List<String> warnings) {
  /** Of a table of the catalog. */
  public HotScan(String relation, Set<Integer> columns) {
    this(relation, columns, null, List.of());
  }

  /** Defensive copies. */
  public HotScan {
    columns = Set.copyOf(columns);
    warnings = List.copyOf(warnings);
  }

  /** The same scan with those warnings. */
  public HotScan withWarnings(List<String> found) {
    return new HotScan(relation, columns, outsideSql, found);
  }
}
