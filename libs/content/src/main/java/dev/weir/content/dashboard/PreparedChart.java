package dev.weir.content.dashboard;

import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.query.FilterFindings;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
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
 * @param filterTables for each filter that is not a condition of the query, the tables of which the
 *     query must read one for it to apply
 * @param crossFilterTables for each cross-filter, by its chart, the tables that the query must read
 *     for it to apply; empty if it is a condition of the query
 * @param unusableCrossFilters the charts whose cross-filter cannot be expressed for this chart
 * @param findings how the filters applied, as far as is known before the query runs
 */
public record PreparedChart(
    QueryRequest request,
    @Nullable Structured structured,
    Map<String, Set<String>> filterTables,
    Map<String, Set<String>> crossFilterTables,
    Set<String> unusableCrossFilters,
    List<FilterFinding> findings) {

  /** Creates a chart without findings. */
  public PreparedChart(
      QueryRequest request,
      @Nullable Structured structured,
      Map<String, Set<String>> filterTables,
      Map<String, Set<String>> crossFilterTables,
      Set<String> unusableCrossFilters) {
    this(request, structured, filterTables, crossFilterTables, unusableCrossFilters, List.of());
  }

  public PreparedChart withRequest(QueryRequest replacement) {
    return new PreparedChart(
        replacement, structured, filterTables, crossFilterTables, unusableCrossFilters, findings);
  }

  /** Returns the chart's own findings and those of its finished query. */
  public FilterFindings findings(QueryStatus status) {
    FilterFindings run = new FilterFindings(status.filterFindings());
    Stream<FilterFinding> own =
        findings.stream()
            .filter(
                finding ->
                    finding.topic() != FilterFinding.Topic.FIXED_PERIODS
                        || run.reached(finding.selection(), finding.table(), status));
    return new FilterFindings(Stream.concat(own, run.all().stream()).toList());
  }

  /** A structured query, including the conditions that the dashboard added, with its SQL. */
  public record Structured(StructuredQuery query, QuerySource source, CompiledQuery compiled) {}
}
