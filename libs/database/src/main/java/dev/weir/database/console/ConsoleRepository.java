package dev.weir.database.console;

import dev.weir.contracts.caller.Caller;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentTable;
import dev.weir.database.content.Sharing;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Stores saved queries and users' SQL console tabs. Thread-safe. */
public final class ConsoleRepository {
  private static final String QUERY =
      "id, title, statement, parameters, owner, shared, updated_at, readers, editors";
  private static final String BY_ID = " WHERE tenant = ? AND id = ?";
  private static final String BY_TAB = " WHERE tenant = ? AND principal = ? AND id = ?";

  private final MetadataDatabase database;

  public ConsoleRepository(MetadataDatabase database) {
    this.database = database;
  }

  /**
   * Lists the caller's own queries and those shared with the caller, most recently updated first.
   */
  public List<StoredQuery> listQueries(Caller caller) {
    return database
        .transact(
            connection ->
                JdbcStatements.list(
                    connection,
                    "SELECT "
                        + QUERY
                        + " FROM saved_query WHERE tenant = ? AND (owner = ? OR shared = 1"
                        + " OR readers IS NOT NULL)"
                        + " ORDER BY updated_at DESC, id",
                    row -> query(row, caller.tenant()),
                    caller.tenant(),
                    caller.id()))
        .stream()
        .filter(query -> query.isListedFor(caller))
        .toList();
  }

  /** Lists the queries of all users without their SQL, sorted by ID. */
  public List<StoredQuery> listTitles(String tenant) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT "
                    + QUERY.replace("statement", "'' AS statement")
                    + " FROM saved_query WHERE tenant = ? ORDER BY id",
                row -> query(row, tenant),
                tenant));
  }

  /** Returns a string that changes when any query of the tenant is added, changed or deleted. */
  public String loadFingerprint(String tenant) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                    connection,
                    "SELECT COUNT(*), SUM(updated_at) FROM saved_query WHERE tenant = ?",
                    row -> row.getLong(1) + "-" + row.getString(2),
                    tenant)
                .orElseThrow());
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

  /** Inserts or updates a query. An update never changes the owner or the grants. */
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

  /** Replaces the sharing of a query. */
  public void share(String tenant, String id, Sharing sharing, long nowMillis) {
    Sharing grants = new Sharing(Sharing.Audience.PRIVATE, sharing.grants());
    database.transact(
        connection ->
            JdbcStatements.update(
                connection,
                "UPDATE saved_query SET shared = ?, readers = ?, editors = ?,"
                    + " updated_at = GREATEST(updated_at + 1, ?)"
                    + BY_ID,
                sharing.audience() == Sharing.Audience.EVERYONE ? 1 : 0,
                grants.grants().isEmpty() ? null : grants.readersColumn(),
                grants.editorsColumn(),
                nowMillis,
                tenant,
                id));
  }

  /** Deletes a query if it exists. */
  public void deleteQuery(String tenant, String id) {
    database.transact(
        connection ->
            ContentTable.deleteAll(connection, new ContentKey(tenant, ContentKind.QUERY, id)));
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
        new Sharing(
            row.getInt("shared") != 0 ? Sharing.Audience.EVERYONE : Sharing.Audience.PRIVATE,
            Sharing.parse(row.getString("readers"), row.getString("editors")).grants()),
        row.getLong("updated_at"));
  }
}
