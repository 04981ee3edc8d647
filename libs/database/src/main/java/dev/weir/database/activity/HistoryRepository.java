package dev.weir.database.activity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.QueryUsage;
import dev.weir.database.JdbcStatements;
import dev.weir.database.MetadataDatabase;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Accesses the {@code query_history} table and the usage totals derived from it. Thread-safe. */
final class HistoryRepository {
  /** Ignores unknown fields, which a newer version may have stored. */
  static final ObjectMapper JSON = JsonMappers.LENIENT;

  /** The table is pruned each time it has grown by a twentieth of its limit. */
  private static final int PRUNINGS = 20;

  private final Supplier<MetadataDatabase> database;
  private final int entriesMax;

  /**
   * Number of inserts left, by tenant, until old statements are next deleted. It starts at zero, so
   * that even a short-lived process deletes them once.
   */
  private final Map<String, Integer> untilPruning = new ConcurrentHashMap<>();

  /**
   * Creates the repository.
   *
   * @param entriesMax maximum number of statements retained per tenant
   */
  HistoryRepository(Supplier<MetadataDatabase> database, int entriesMax) {
    this.database = database;
    this.entriesMax = entriesMax;
  }

  /**
   * Stores statements and adds them to the usage totals. Idempotent: each statement is counted
   * once.
   */
  void insert(List<FinishedQuery> queries) {
    database
        .get()
        .transact(
            connection -> {
              List<FinishedQuery> added = insertNew(connection, queries);
              UsageTotals.add(connection, added);
              return added;
            });
    queries.stream()
        .collect(Collectors.groupingBy(query -> query.caller().tenant(), Collectors.counting()))
        .forEach(this::pruneWhenDue);
  }

  private static List<FinishedQuery> insertNew(Connection connection, List<FinishedQuery> queries)
      throws SQLException {
    int[] counts;
    try (PreparedStatement insert =
        connection.prepareStatement(
            """
        INSERT INTO query_history (tenant, id, principal, status) SELECT ?, ?, ?, ?
        WHERE NOT EXISTS (SELECT 1 FROM query_history WHERE tenant = ? AND id = ?)""")) {
      for (FinishedQuery query : queries) {
        insert.setString(1, query.caller().tenant());
        insert.setString(2, query.status().id());
        insert.setString(3, query.caller().id());
        insert.setString(4, toJson(query.status()));
        insert.setString(5, query.caller().tenant());
        insert.setString(6, query.status().id());
        insert.addBatch();
      }
      counts = insert.executeBatch();
    }
    return IntStream.range(0, counts.length)
        .filter(i -> counts[i] != 0)
        .mapToObj(queries::get)
        .toList();
  }

  private void pruneWhenDue(String tenant, long inserted) {
    if (untilPruning.merge(tenant, (int) -inserted, Integer::sum) > 0) {
      return;
    }
    untilPruning.put(tenant, entriesMax / PRUNINGS);
    database
        .get()
        .transact(
            connection -> {
              UsageTotals.prune(connection, tenant);
              Optional<String> newestExpired =
                  JdbcStatements.find(
                      connection,
                      "SELECT id FROM query_history WHERE tenant = ?"
                          + " ORDER BY tenant DESC, id DESC LIMIT 1 OFFSET ?",
                      row -> row.getString(1),
                      tenant,
                      entriesMax);
              return newestExpired.isEmpty()
                  ? 0
                  : JdbcStatements.update(
                      connection,
                      "DELETE FROM query_history WHERE tenant = ? AND id <= ?",
                      tenant,
                      newestExpired.get());
            });
  }

  /**
   * Lists statements, newest first. ORDER BY names all index columns, because otherwise H2 does not
   * read the index in order.
   */
  List<QueryStatus> list(Caller caller, int limit) {
    return caller.admin()
        ? select("tenant = ? ORDER BY tenant DESC, id DESC LIMIT ?", caller.tenant(), limit)
        : select(
            "tenant = ? AND principal = ? ORDER BY tenant DESC, principal DESC, id DESC LIMIT ?",
            caller.tenant(),
            caller.id(),
            limit);
  }

  Optional<QueryStatus> find(String id, Caller caller) {
    return select(
            "tenant = ? AND id = ? AND (? OR principal = ?)",
            caller.tenant(),
            id,
            caller.admin(),
            caller.id())
        .stream()
        .findFirst();
  }

  List<QueryUsage> listUsage(Caller caller) {
    return database.get().transact(connection -> UsageTotals.list(connection, caller));
  }

  private List<QueryStatus> select(String condition, Object... values) {
    return database
        .get()
        .transact(
            connection ->
                JdbcStatements.list(
                    connection,
                    "SELECT status FROM query_history WHERE " + condition,
                    row -> fromJson(row.getString(1)),
                    values));
  }

  private static String toJson(QueryStatus status) {
    try {
      return JSON.writeValueAsString(status);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static QueryStatus fromJson(String json) {
    try {
      return JSON.readValue(json, QueryStatus.class);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
