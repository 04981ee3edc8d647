package dev.weir.database.activity;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The {@code query_cache_hits} table. Inserting and deleting a row costs more than serving a cached
 * result, so one row holds all hits of a user in a batch. The ID ranges of rows may overlap,
 * because statements do not finish in the order of their IDs.
 */
final class CacheHitTable implements HistoryTable {
  private static final String ID_SEPARATOR = "\n";

  /** The range and the number of the query IDs in a row. */
  private record Range(String firstId, String lastId, int hits) {
    static Range read(ResultSet row) throws SQLException {
      return new Range(row.getString(1), row.getString(2), row.getInt(3));
    }
  }

  /** The statuses of a row, which are parsed on demand. */
  private record Hits(List<String> ids, String statuses) {
    static Hits read(ResultSet row) throws SQLException {
      return new Hits(row.getString(1).lines().toList(), row.getString(2));
    }

    List<QueryStatus> unpack() {
      return HistoryJson.read(statuses, PackedStatuses.class).unpack(ids);
    }
  }

  @Override
  public List<FinishedQuery> insertNew(
      Connection connection, String tenant, List<FinishedQuery> queries) throws SQLException {
    // A repeated batch may have grown or been split, so compare the IDs and not the rows.
    Set<String> known = listStoredIds(connection, tenant, rangeOf(idsOf(queries)));
    List<FinishedQuery> added =
        queries.stream().filter(query -> known.add(query.status().id())).toList();
    Collection<List<FinishedQuery>> byUser =
        added.stream().collect(Collectors.groupingBy(query -> query.caller().id())).values();
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO query_cache_hits (tenant, last_id, first_id, principal, hits, ids,"
                + " statuses, summaries) VALUES (?, ?, ?, ?, ?, ?, ?, ?)")) {
      for (List<FinishedQuery> hits : byUser) {
        List<String> ids = idsOf(hits);
        Range range = rangeOf(ids);
        List<QueryStatus> statuses = hits.stream().map(FinishedQuery::status).toList();
        insert.setString(1, tenant);
        insert.setString(2, range.lastId());
        insert.setString(3, range.firstId());
        insert.setString(4, hits.getFirst().caller().id());
        insert.setInt(5, range.hits());
        insert.setString(6, String.join(ID_SEPARATOR, ids));
        insert.setString(7, HistoryJson.write(PackedStatuses.of(statuses)));
        insert.setString(8, QuerySummary.toJson(hits));
        insert.addBatch();
      }
      insert.executeBatch();
    }
    return added;
  }

  private static List<String> idsOf(List<FinishedQuery> queries) {
    return queries.stream().map(query -> query.status().id()).toList();
  }

  private static Range rangeOf(List<String> ids) {
    return new Range(Collections.min(ids), Collections.max(ids), ids.size());
  }

  /** Returns the IDs of all rows that overlap a range. */
  private static Set<String> listStoredIds(Connection connection, String tenant, Range range)
      throws SQLException {
    Set<String> ids = new HashSet<>();
    JdbcStatements.list(
            connection,
            "SELECT ids FROM query_cache_hits WHERE tenant = ? AND last_id >= ? AND first_id <= ?",
            row -> row.getString(1),
            tenant,
            range.firstId(),
            range.lastId())
        .forEach(lines -> lines.lines().forEach(ids::add));
    return ids;
  }

  @Override
  public List<QueryStatus> list(Connection connection, Caller caller, int limit)
      throws SQLException {
    // The newest rows that hold enough hits give a lower bound for the IDs. Any row that reaches
    // this bound may contain one of the newest hits.
    List<Range> newest = listRanges(connection, caller, limit);
    Optional<String> oldestId =
        newest.stream()
            .limit(rowsHolding(newest, limit))
            .map(Range::firstId)
            .min(String::compareTo);
    if (oldestId.isEmpty()) {
      return List.of();
    }
    return listRows(connection, caller, "ids, statuses", Hits::read, oldestId.get(), limit).stream()
        .flatMap(hits -> hits.unpack().stream())
        .toList();
  }

  private static List<Range> listRanges(Connection connection, Caller caller, int limit)
      throws SQLException {
    return listRows(connection, caller, "first_id, last_id, hits", Range::read, "", limit);
  }

  /**
   * Lists the rows that the caller may see, newest first. ORDER BY names all index columns, because
   * otherwise H2 does not read the index in order.
   */
  private static <T> List<T> listRows(
      Connection connection,
      Caller caller,
      String columns,
      JdbcStatements.RowMapper<T> mapper,
      String lastIdMin,
      int limit)
      throws SQLException {
    String select = "SELECT " + columns + " FROM query_cache_hits WHERE tenant = ?";
    return caller.admin()
        ? JdbcStatements.list(
            connection,
            select + " AND last_id >= ? ORDER BY tenant DESC, last_id DESC LIMIT ?",
            mapper,
            caller.tenant(),
            lastIdMin,
            limit)
        : JdbcStatements.list(
            connection,
            select
                + " AND principal = ? AND last_id >= ?"
                + " ORDER BY tenant DESC, principal DESC, last_id DESC LIMIT ?",
            mapper,
            caller.tenant(),
            caller.id(),
            lastIdMin,
            limit);
  }

  /** Returns how many leading rows hold at least {@code hits} hits, or else the number of rows. */
  private static int rowsHolding(List<Range> rows, int hits) {
    int count = 0;
    for (int left = hits; left > 0 && count < rows.size(); count++) {
      left -= rows.get(count).hits();
    }
    return count;
  }

  @Override
  public Optional<QueryStatus> find(Connection connection, Caller caller, String id)
      throws SQLException {
    return JdbcStatements.list(
            connection,
            "SELECT ids, statuses FROM query_cache_hits WHERE tenant = ? AND last_id >= ?"
                + " AND first_id <= ? AND (? OR principal = ?)",
            Hits::read,
            caller.tenant(),
            id,
            id,
            caller.admin(),
            caller.id())
        .stream()
        .filter(hits -> hits.ids().contains(id))
        .findFirst()
        .map(hits -> hits.unpack().get(hits.ids().indexOf(id)));
  }

  @Override
  public void prune(Connection connection, String tenant, int retained) throws SQLException {
    List<Range> rows =
        JdbcStatements.list(
            connection,
            "SELECT first_id, last_id, hits FROM query_cache_hits WHERE tenant = ?"
                + " ORDER BY tenant DESC, last_id DESC LIMIT ?",
            Range::read,
            tenant,
            retained + 1);
    int retainedRows = rowsHolding(rows, retained);
    if (retainedRows < rows.size()) {
      JdbcStatements.update(
          connection,
          "DELETE FROM query_cache_hits WHERE tenant = ? AND last_id <= ?",
          tenant,
          rows.get(retainedRows).lastId());
    }
  }
}
