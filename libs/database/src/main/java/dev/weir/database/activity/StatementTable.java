package dev.weir.database.activity;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The {@code query_history} table, which has one row for each statement. */
final class StatementTable implements HistoryTable {
  @Override
  public List<FinishedQuery> insertNew(
      Connection connection, String tenant, List<FinishedQuery> queries) throws SQLException {
    int[] counts;
    try (PreparedStatement insert =
        connection.prepareStatement(
            """
        INSERT INTO query_history (tenant, id, principal, status, summaries) SELECT ?, ?, ?, ?, ?
        WHERE NOT EXISTS (SELECT 1 FROM query_history WHERE tenant = ? AND id = ?)""")) {
      for (FinishedQuery query : queries) {
        insert.setString(1, tenant);
        insert.setString(2, query.status().id());
        insert.setString(3, query.caller().id());
        insert.setString(4, HistoryJson.write(query.status()));
        insert.setString(5, QuerySummary.toJson(List.of(query)));
        insert.setString(6, tenant);
        insert.setString(7, query.status().id());
        insert.addBatch();
      }
      counts = insert.executeBatch();
    }
    return IntStream.range(0, counts.length)
        .filter(i -> counts[i] != 0)
        .mapToObj(queries::get)
        .toList();
  }

  /** ORDER BY names all index columns, because otherwise H2 does not read the index in order. */
  @Override
  public List<QueryStatus> list(Connection connection, Caller caller, int limit)
      throws SQLException {
    return caller.admin()
        ? select(
            connection, "tenant = ? ORDER BY tenant DESC, id DESC LIMIT ?", caller.tenant(), limit)
        : select(
            connection,
            "tenant = ? AND principal = ? ORDER BY tenant DESC, principal DESC, id DESC LIMIT ?",
            caller.tenant(),
            caller.id(),
            limit);
  }

  @Override
  public Optional<QueryStatus> find(Connection connection, Caller caller, String id)
      throws SQLException {
    return select(
            connection,
            "tenant = ? AND id = ? AND (? OR principal = ?)",
            caller.tenant(),
            id,
            caller.admin(),
            caller.id())
        .stream()
        .findFirst();
  }

  @Override
  public void prune(Connection connection, String tenant, int retained) throws SQLException {
    Optional<String> newestExpired =
        JdbcStatements.find(
            connection,
            "SELECT id FROM query_history WHERE tenant = ?"
                + " ORDER BY tenant DESC, id DESC LIMIT 1 OFFSET ?",
            row -> row.getString(1),
            tenant,
            retained);
    if (newestExpired.isPresent()) {
      JdbcStatements.update(
          connection,
          "DELETE FROM query_history WHERE tenant = ? AND id <= ?",
          tenant,
          newestExpired.get());
    }
  }

  private static List<QueryStatus> select(Connection connection, String condition, Object... values)
      throws SQLException {
    return JdbcStatements.list(
        connection,
        "SELECT status FROM query_history WHERE " + condition,
        row -> HistoryJson.read(row.getString(1), QueryStatus.class),
        values);
  }
}
