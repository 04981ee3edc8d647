package dev.weir.database.activity;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.QueryUsage;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Maintains the totals by day, user, origin and cluster in {@code query_usage}, and their breakdown
 * by dashboard, notebook and report in {@code content_usage}.
 */
final class UsageTotals {
  /** The kinds of statement for which the engine reports CPU time and scanned bytes. */
  private static final Set<String> MEASURED_KINDS = Set.of("SELECT", "EXPLAIN");

  /** The counter columns of both tables, in the order of the components of {@link UsageSums}. */
  static final List<String> COUNTERS =
      List.of(
          "queries",
          "failed_queries",
          "cache_hits",
          "unmeasured_queries",
          "rows_returned",
          "bytes_scanned",
          "cpu_micros");

  private static final List<String> KEY =
      List.of("tenant", "used_day", "principal", "origin", "cluster_name");
  private static final CounterTable ALL = new CounterTable("query_usage", KEY, COUNTERS);
  private static final CounterTable CONTENT =
      new CounterTable(
          "content_usage",
          Stream.concat(KEY.stream(), Stream.of("origin_name")).toList(),
          COUNTERS);

  private UsageTotals() {}

  /**
   * Adds statements to the totals. Rows are locked in a fixed order, so that gateways cannot
   * deadlock.
   */
  static void add(Connection connection, List<FinishedQuery> queries) throws SQLException {
    add(connection, ALL, queries.stream(), query -> key(query).toList());
    add(
        connection,
        CONTENT,
        queries.stream().filter(query -> isOfContent(query.status().origin())),
        query -> Stream.concat(key(query), Stream.of(query.status().origin().name())).toList());
  }

  private static Stream<Object> key(FinishedQuery query) {
    return Stream.of(
        query.caller().tenant(),
        TimeUnit.MILLISECONDS.toDays(query.status().submittedEpochMillis()),
        query.caller().id(),
        query.status().origin().kind().name(),
        query.cluster());
  }

  private static boolean isOfContent(Origin origin) {
    return origin.name() != null && UsageFilter.CONTENT_ORIGINS.contains(origin.kind());
  }

  private static void add(
      Connection connection,
      CounterTable table,
      Stream<FinishedQuery> queries,
      Function<FinishedQuery, List<Object>> key)
      throws SQLException {
    Map<List<Object>, List<QueryStatus>> groups =
        new TreeMap<>(Comparator.comparing(Object::toString));
    // Group by hash first, because the comparator is too expensive to call for each statement.
    groups.putAll(
        queries.collect(
            Collectors.groupingBy(
                key, Collectors.mapping(FinishedQuery::status, Collectors.toList()))));
    for (Map.Entry<List<Object>, List<QueryStatus>> group : groups.entrySet()) {
      table.add(connection, group.getKey(), count(group.getValue()).toList());
    }
  }

  private static Stream<Long> count(List<QueryStatus> all) {
    return Stream.of(
        (long) all.size(),
        all.stream().filter(status -> status.state() == QueryState.FAILED).count(),
        all.stream().filter(status -> status.stats().cacheHit()).count(),
        all.stream().filter(status -> !isMeasured(status)).count(),
        all.stream().mapToLong(status -> status.stats().rowsReturned()).sum(),
        all.stream().mapToLong(status -> status.stats().bytesRead()).sum(),
        all.stream().mapToLong(status -> status.stats().cpuMicros()).sum());
  }

  private static boolean isMeasured(QueryStatus status) {
    return status.state() == QueryState.SUCCEEDED
        && MEASURED_KINDS.contains(String.valueOf(status.statementKind()));
  }

  /** Lists the caller's totals, latest day first. An administrator sees the totals of all users. */
  static List<QueryUsage> list(Connection connection, Caller caller) throws SQLException {
    return JdbcStatements.list(
        connection,
        "SELECT principal, origin, cluster_name, used_day, "
            + String.join(", ", COUNTERS)
            + " FROM query_usage WHERE tenant = ? AND (? OR principal = ?)"
            + " ORDER BY used_day DESC, principal, origin, cluster_name",
        row ->
            new QueryUsage(
                Ids.name(row.getString(1)),
                Origin.Kind.valueOf(row.getString(2)),
                row.getString(3),
                LocalDate.ofEpochDay(row.getLong(4)),
                row.getLong(5),
                row.getLong(6),
                row.getLong(7),
                row.getLong(8),
                row.getLong(9),
                row.getLong(10),
                row.getLong(11)),
        caller.tenant(),
        caller.admin(),
        caller.id());
  }

  /** Deletes the totals that are older than the retention period. */
  static void prune(Connection connection, String tenant) throws SQLException {
    long today = TimeUnit.MILLISECONDS.toDays(JdbcStatements.now(connection));
    for (String table : List.of("query_usage", "content_usage")) {
      JdbcStatements.update(
          connection,
          "DELETE FROM " + table + " WHERE tenant = ? AND used_day < ?",
          tenant,
          today - UsageRepository.RETENTION_DAYS);
    }
  }
}
