package dev.weir.database.activity;

import dev.weir.contracts.query.QueryState;
import java.util.List;

/**
 * Sums over statements of the query history.
 *
 * @param queries all statements, including failed ones and cache hits
 * @param totalMicros the sum of their durations
 */
public record HistoryTotals(
    long queries,
    long failedQueries,
    long cacheHits,
    long totalMicros,
    long cpuMicros,
    long bytesRead) {
  static HistoryTotals of(List<QuerySummary> all) {
    return new HistoryTotals(
        all.size(),
        all.stream().filter(query -> query.state() == QueryState.FAILED).count(),
        all.stream().filter(QuerySummary::cacheHit).count(),
        all.stream().mapToLong(QuerySummary::totalMicros).sum(),
        all.stream().mapToLong(QuerySummary::cpuMicros).sum(),
        all.stream().mapToLong(QuerySummary::bytesRead).sum());
  }
}
