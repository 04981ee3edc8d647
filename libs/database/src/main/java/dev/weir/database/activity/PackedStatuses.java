package dev.weir.database.activity;

import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A lossless encoding of query statuses that mostly differ only in their IDs and times. The IDs are
 * stored separately.
 *
 * @param templates the distinct statuses, without IDs and times
 * @param executions for each status: the index of its template, the submission time in epoch
 *     milliseconds, and the queue, plan, run and total time in microseconds
 */
record PackedStatuses(List<QueryStatus> templates, List<long[]> executions) {
  private static final long[] NO_TIMES = new long[6];

  static PackedStatuses of(List<QueryStatus> statuses) {
    Map<QueryStatus, Integer> templates = new LinkedHashMap<>();
    List<long[]> executions = new ArrayList<>(statuses.size());
    for (QueryStatus status : statuses) {
      QueryStats stats = status.stats();
      executions.add(
          new long[] {
            templates.computeIfAbsent(copy(status, "", NO_TIMES), template -> templates.size()),
            status.submittedEpochMillis(),
            stats.queuedMicros(),
            stats.planMicros(),
            stats.runMicros(),
            stats.totalMicros()
          });
    }
    return new PackedStatuses(List.copyOf(templates.keySet()), executions);
  }

  /** Restores the list that was packed. */
  List<QueryStatus> unpack(List<String> ids) {
    return IntStream.range(0, ids.size()).mapToObj(i -> unpack(i, ids.get(i))).toList();
  }

  private QueryStatus unpack(int index, String id) {
    long[] execution = executions.get(index);
    return copy(templates.get((int) execution[0]), id, execution);
  }

  private static QueryStatus copy(QueryStatus status, String id, long[] execution) {
    QueryStats stats = status.stats();
    return new QueryStatus(
        id,
        status.sql(),
        status.principal(),
        status.origin(),
        status.state(),
        status.statementKind(),
        status.columns(),
        new QueryStats(
            stats.cacheHit(),
            execution[2],
            execution[3],
            execution[4],
            execution[5],
            stats.cpuMicros(),
            stats.rowsReturned(),
            stats.bytesReturned(),
            stats.rowsRead(),
            stats.bytesRead(),
            stats.bytesFetched(),
            stats.rowsTotal(),
            stats.filesRead(),
            stats.filesTotal(),
            stats.percent(),
            stats.truncated(),
            stats.tables(),
            stats.stages(),
            stats.filesStreamed(),
            stats.rollup()),
        status.error(),
        execution[1],
        status.warnings(),
        status.warningCodes(),
        status.access(),
        List.of());
  }
}
