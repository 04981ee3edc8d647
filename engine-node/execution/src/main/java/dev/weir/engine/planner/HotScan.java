package dev.weir.engine.planner;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A scan of a table held in DuckDB's native format: a hot tier table or the fetched rows of an
 * external table.
 *
 * @param relation the name to use in a FROM clause; its columns have the table's column names
 * @param columns field IDs of the available columns
 * @param externalSql the query sent to the external database; null for an Iceberg table
 * @param warnings warnings about values that were rounded or converted during the fetch
 */
public record HotScan(
    String relation, Set<Integer> columns, @Nullable String externalSql, List<String> warnings) {
  /** Creates the scan of a hot tier table. */
  public HotScan(String relation, Set<Integer> columns) {
    this(relation, columns, null, List.of());
  }

  /** Makes defensive copies. */
  public HotScan {
    columns = Set.copyOf(columns);
    warnings = List.copyOf(warnings);
  }

  /** Returns a copy with the given warnings. */
  public HotScan withWarnings(List<String> found) {
    return new HotScan(relation, columns, externalSql, found);
  }
}
