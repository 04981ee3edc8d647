package dev.weir.database;

import dev.weir.contracts.query.Caller;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Stores saved queries and users' SQL console tabs. Thread-safe. */
public final class ConsoleRepository {
  private static final String QUERY = "id, title, statement, parameters, owner, shared, updated_at";
  private static final String BY_ID = " WHERE tenant = ? AND id = ?";
  private static final String BY_TAB = " WHERE tenant = ? AND principal = ? AND id = ?";

  private final MetadataDatabase database;

  public ConsoleRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Lists the caller's own queries and all shared queries, most recently updated first. */
  public List<StoredQuery> listQueries(Caller caller) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT "
                    + QUERY
                    + " FROM saved_query WHERE tenant = ? AND (owner = ? OR shared = 1)"
                    + " ORDER BY updated_at DESC, id",
                row -> query(row, caller.tenant()),
                caller.tenant(),
                caller.id()));
  }

  public Optional<StoredQuery> findQuery(String tenant, String id) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                connection,
                "SELECT " + QUERY + " FROM saved_query" + BY_ID,
                row -> query(row, tenant),
                tenant,
                id));
  }

  /** Returns the number of queries that a user has saved. */
  public int countQueries(Caller owner) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                    connection,
                    "SELECT COUNT(*) FROM saved_query WHERE tenant = ? AND owner = ?",
                    row -> row.getInt(1),
                    owner.tenant(),
                    owner.id())
                .orElse(0));
  }

  /** Inserts or updates a query. An update never changes the owner. */
  public void putQuery(StoredQuery query) {
    database.put(
        "UPDATE saved_query SET title = ?, statement = ?, parameters = ?, shared = ?, updated_at = ?"
            + BY_ID
            + " AND owner = ?",
        "INSERT INTO saved_query (title, statement, parameters, shared, updated_at, tenant, id, owner)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
        query.title(),
        query.statement(),
        query.parameters(),
        query.shared() ? 1 : 0,
        query.updatedEpochMillis(),
        query.tenant(),
        query.id(),
        query.owner());
  }

  /** Deletes a query if it exists. */
  public void deleteQuery(String tenant, String id) {
    database.transact(
        connection ->
            JdbcStatements.update(connection, "DELETE FROM saved_query" + BY_ID, tenant, id));
  }

  /** Lists the caller's tabs in the order in which they were opened. */
  public List<StoredTab> listTabs(Caller caller) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT id, title, statement, parameters, saved_query, opened_at FROM console_tab"
                    + " WHERE tenant = ? AND principal = ? ORDER BY opened_at, id",
                row ->
                    new StoredTab(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getString(5),
                        row.getLong(6)),
                caller.tenant(),
                caller.id()));
  }

  /** Inserts or updates a tab. An updated tab keeps its position. */
  public void putTab(Caller caller, StoredTab tab) {
    Object[] key = {caller.tenant(), caller.id(), tab.id()};
    boolean exists =
        database.transact(
            connection ->
                JdbcStatements.update(
                        connection,
                        "UPDATE console_tab SET title = ?, statement = ?, parameters = ?, saved_query = ?"
                            + BY_TAB,
                        tab.title(),
                        tab.statement(),
                        tab.parameters(),
                        tab.savedQuery(),
                        key[0],
                        key[1],
                        key[2])
                    > 0);
    if (!exists) {
      database.put(
          "UPDATE console_tab SET title = ?, statement = ?, parameters = ?, saved_query = ?, opened_at = ?"
              + BY_TAB,
          "INSERT INTO console_tab"
              + " (title, statement, parameters, saved_query, opened_at, tenant, principal, id)"
              + " VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
          tab.title(),
          tab.statement(),
          tab.parameters(),
          tab.savedQuery(),
          tab.openedEpochMillis(),
          key[0],
          key[1],
          key[2]);
    }
  }

  /** Deletes a tab if it exists. */
  public void deleteTab(Caller caller, String id) {
    database.transact(
        connection ->
            JdbcStatements.update(
                connection, "DELETE FROM console_tab" + BY_TAB, caller.tenant(), caller.id(), id));
  }

  private static StoredQuery query(ResultSet row, String tenant) throws SQLException {
    return new StoredQuery(
        tenant,
        row.getString("id"),
        row.getString("title"),
        row.getString("statement"),
        row.getString("parameters"),
        row.getString("owner"),
        row.getInt("shared") != 0,
        row.getLong("updated_at"));
  }
}
