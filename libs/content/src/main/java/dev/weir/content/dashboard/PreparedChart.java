package dev.weir.content.dashboard;

import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStats;
import dev.weir.crds.query.StructuredQuery;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The query of a chart, ready to run.
 *
 * @param structured null for a chart with SQL
 * @param crossFilterTables for each cross-filter, by its chart, the tables that the query must read
 *     for it to apply; empty if it is a condition of the query
 * @param unusableCrossFilters the charts whose cross-filter cannot be expressed for this chart
 */
public record PreparedChart(
    QueryRequest request,
    @Nullable Structured structured,
    Map<String, Set<String>> crossFilterTables,
    Set<String> unusableCrossFilters) {
  /** A structured query, including the conditions that the dashboard added, with its SQL. */
  public record Structured(StructuredQuery query, QuerySource source, CompiledQuery compiled) {}

  /** Lists the charts whose cross-filter did not apply, or applied only in part. */
  public List<String> listIgnoredCrossFilters(QueryStats stats) {
    if (crossFilterTables.isEmpty() && unusableCrossFilters.isEmpty()) {
      return List.of();
    }
    List<String> tablesRead = stats.tables().stream().map(PinnedTable::name).toList();
    Stream<String> unread =
        crossFilterTables.entrySet().stream()
            .filter(
                entry ->
                    !entry.getValue().stream()
                        .allMatch(table -> tablesRead.stream().anyMatch(table::equalsIgnoreCase)))
            .map(Map.Entry::getKey);
    return Stream.concat(unusableCrossFilters.stream(), unread).distinct().sorted().toList();
  }
}
