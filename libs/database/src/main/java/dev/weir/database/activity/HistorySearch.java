package dev.weir.database.activity;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One search of the query history. Cache hits are stored packed, so SQL cannot filter them: the
 * search reads the summaries of the time range, which the retention limit bounds, and loads
 * statuses only for the requested page. Not thread-safe.
 */
final class HistorySearch {
  private static final int FETCH_ROWS = 500;

  /** A query ID starts with its creation time in milliseconds, in this many hexadecimal digits. */
  private static final int ID_TIME_DIGITS = 12;

  /** The columns of a history table. {@code key} is the highest query ID of a row. */
  private record Table(String name, String key, String ids, String statuses, String count) {
    static final Table STATEMENTS = new Table("query_history", "id", "id", "status", "COUNT(*)");
    static final Table CACHE_HITS =
        new Table("query_cache_hits", "last_id", "ids", "statuses", "SUM(hits)");

    List<QueryStatus> parse(List<String> queryIds, String json) {
      return equals(CACHE_HITS)
          ? HistoryJson.read(json, PackedStatuses.class).unpack(queryIds)
          : List.of(HistoryJson.read(json, QueryStatus.class));
    }
  }

  private record Row(Table table, String key) {}

  /** A matching statement; {@code row} is null if it has not finished. */
  private record Match(String id, QuerySummary summary, @Nullable Row row) {}

  private final Connection connection;
  private final Caller caller;
  private final HistoryFilter filter;
  private final Map<String, Match> matches = new HashMap<>();
  private final Map<String, QueryStatus> statuses = new HashMap<>();

  HistorySearch(Connection connection, Caller caller, HistoryFilter filter) {
    this.connection = connection;
    this.caller = caller;
    this.filter = filter;
  }

  /**
   * Runs the search.
   *
   * @param active unfinished statements that the caller may see
   * @param retained the retention limit of each table
   */
  HistoryPage run(
      List<ClusterQuery> active, HistoryPage.Order order, int offset, int limit, int retained)
      throws SQLException {
    active.forEach(this::addActive);
    List<Table> tables =
        filter.matchesState(QueryState.SUCCEEDED)
            ? List.of(Table.STATEMENTS, Table.CACHE_HITS)
            : List.of(Table.STATEMENTS);
    long completeSince = 0;
    for (Table table : tables) {
      scan(table);
      completeSince = Math.max(completeSince, completeSince(table, retained));
    }
    List<ClusterQuery> page = new ArrayList<>();
    for (Match match :
        matches.values().stream().sorted(comparator(order)).skip(offset).limit(limit).toList()) {
      if (match.row() != null && !statuses.containsKey(match.id())) {
        load(match.row()).forEach(status -> statuses.put(status.id(), status));
      }
      QueryStatus status = statuses.get(match.id());
      // A gateway may have pruned the row since the scan.
      if (status != null) {
        page.add(new ClusterQuery(match.summary().cluster(), status));
      }
    }
    return new HistoryPage(
        page,
        HistoryTotals.of(matches.values().stream().map(Match::summary).toList()),
        completeSince == 0 ? null : completeSince);
  }

  private void addActive(ClusterQuery query) {
    QueryStatus status = query.status();
    QuerySummary summary = QuerySummary.of(status, query.cluster());
    if (filter.matchesUser(status.principal())
        && filter.matches(summary)
        && filter.matchesText(status)) {
      matches.put(status.id(), new Match(status.id(), summary, null));
      statuses.put(status.id(), status);
    }
  }

  private void scan(Table table) throws SQLException {
    String sql =
        "SELECT %s, principal, %s, summaries, %s FROM %s WHERE tenant = ? AND %s >= ?%s"
            .formatted(
                table.key(),
                table.ids(),
                filter.text() == null
                    ? "CASE WHEN summaries IS NULL THEN " + table.statuses() + " END"
                    : table.statuses(),
                table.name(),
                table.key(),
                caller.admin() ? "" : " AND principal = ?");
    try (PreparedStatement select = connection.prepareStatement(sql)) {
      select.setFetchSize(FETCH_ROWS);
      select.setString(1, caller.tenant());
      select.setString(2, HexFormat.of().toHexDigits(filter.fromEpochMillis(), ID_TIME_DIGITS));
      if (!caller.admin()) {
        select.setString(3, caller.id());
      }
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          if (filter.matchesUser(Ids.name(rows.getString(2)))) {
            addRow(
                new Row(table, rows.getString(1)),
                rows.getString(3).lines().toList(),
                rows.getString(4),
                rows.getString(5));
          }
        }
      }
    }
  }

  private void addRow(
      Row row, List<String> ids, @Nullable String summaryJson, @Nullable String statusJson) {
    List<QueryStatus> parsed = statusJson == null ? List.of() : row.table().parse(ids, statusJson);
    List<QuerySummary> summaries =
        summaryJson == null
            ? parsed.stream().map(status -> QuerySummary.of(status, null)).toList()
            : List.of(HistoryJson.read(summaryJson, QuerySummary[].class));
    for (int i = 0; i < ids.size(); i++) {
      String id = ids.get(i);
      // The stored status replaces that of a statement that finished during the search.
      matches.remove(id);
      statuses.remove(id);
      if (filter.matches(summaries.get(i))
          && (filter.text() == null || filter.matchesText(parsed.get(i)))) {
        matches.put(id, new Match(id, summaries.get(i), row));
      }
    }
  }

  private List<QueryStatus> load(Row row) throws SQLException {
    Table table = row.table();
    return JdbcStatements.find(
            connection,
            "SELECT %s, %s FROM %s WHERE tenant = ? AND %s = ?"
                .formatted(table.ids(), table.statuses(), table.name(), table.key()),
            found -> table.parse(found.getString(1).lines().toList(), found.getString(2)),
            caller.tenant(),
            row.key())
        .orElse(List.of());
  }

  /**
   * Returns the time of a table's oldest statement if the table is full and the range begins
   * earlier, or else 0.
   */
  private long completeSince(Table table, int retained) throws SQLException {
    Optional<String> oldestKey =
        JdbcStatements.find(
            connection,
            "SELECT %s FROM %s WHERE tenant = ? ORDER BY tenant, %s LIMIT 1"
                .formatted(table.key(), table.name(), table.key()),
            row -> row.getString(1),
            caller.tenant());
    long oldest =
        oldestKey.isEmpty()
            ? 0
            : load(new Row(table, oldestKey.get())).stream()
                .mapToLong(QueryStatus::submittedEpochMillis)
                .max()
                .orElse(0);
    if (oldest <= filter.fromEpochMillis()) {
      return 0;
    }
    long stored =
        JdbcStatements.find(
                connection,
                "SELECT %s FROM %s WHERE tenant = ?".formatted(table.count(), table.name()),
                row -> row.getLong(1),
                caller.tenant())
            .orElse(0L);
    return stored >= retained ? oldest : 0;
  }

  private static Comparator<Match> comparator(HistoryPage.Order order) {
    ToLongFunction<QuerySummary> key =
        switch (order) {
          case SUBMITTED -> QuerySummary::submittedEpochMillis;
          case DURATION -> QuerySummary::totalMicros;
          case CPU -> QuerySummary::cpuMicros;
        };
    return Comparator.comparingLong((Match match) -> key.applyAsLong(match.summary()))
        .thenComparing(Match::id)
        .reversed();
  }
}
