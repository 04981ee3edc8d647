package dev.weir.database.content;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.database.jdbc.RowJson;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Moves objects to the trash and back. An object's rows leave their own tables, so its name is
 * free, and the scheduler and guest tokens treat it as deleted. Thread-safe.
 */
public final class TrashRepository {
  private static final String COLUMNS =
      "id, kind, original_slug, title, owner, deleted_by, deleted_at";
  private static final String BY_ID = " WHERE tenant = ? AND id = ?";

  /** Small, because a single row can have several megabytes. */
  private static final int FETCH_ROWS = 10;

  private final MetadataDatabase database;

  public TrashRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** The result of {@link #restore}. */
  public enum Restoration {
    RESTORED,
    /** Another object has the slug. Nothing was changed. */
    SLUG_TAKEN,
    /** The entry was restored or deleted concurrently. */
    GONE
  }

  /**
   * Moves an object to the trash.
   *
   * @return false if there is no such object of the entry's owner
   */
  public boolean add(TrashEntry entry) {
    ContentKey key = entry.key();
    List<ContentTable> tables = ContentTable.of(key);
    return database.transact(
        connection -> {
          if (!lock(connection, tables.getFirst()).equals(Optional.of(entry.ownerId()))) {
            return false;
          }
          JdbcStatements.update(
              connection,
              "INSERT INTO trash (tenant, " + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
              key.tenant(),
              entry.id(),
              key.kind().label(),
              key.slug(),
              entry.title(),
              entry.ownerId(),
              entry.deletedById(),
              entry.deletedEpochMillis());
          JdbcStatements.update(
              connection,
              "UPDATE trash SET content_uid = (SELECT uid FROM content"
                  + " WHERE tenant = ? AND kind = ? AND slug = ?)"
                  + BY_ID,
              key.tenant(),
              key.kind().label(),
              key.slug(),
              key.tenant(),
              entry.id());
          int rows = 0;
          for (ContentTable table : tables) {
            if (!table.name().equals(ContentTable.SCHEDULE_STATE)) {
              rows = copy(connection, entry, table, rows);
            }
          }
          DeletedUsage.detach(connection, entry);
          return ContentTable.deleteAll(connection, key);
        });
  }

  /** Lists the entries that were added after the given time, newest first. */
  public List<TrashEntry> list(String tenant, long afterEpochMillis) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT "
                    + COLUMNS
                    + " FROM trash WHERE tenant = ? AND deleted_at > ?"
                    + " ORDER BY deleted_at DESC, id",
                row -> entry(tenant, row),
                tenant,
                afterEpochMillis));
  }

  /** Returns the folder to which an entry would be restored. */
  public Optional<String> findFolder(TrashEntry entry) {
    String sql =
        "SELECT row_json FROM trash_row" + BY_ID + " AND ordinal = 0 AND source_table = 'content'";
    return database
        .transact(
            connection ->
                JdbcStatements.find(
                    connection, sql, row -> row.getString(1), entry.key().tenant(), entry.id()))
        .map(row -> RowJson.parse(row).path("folder").textValue());
  }

  /**
   * Moves an object out of the trash.
   *
   * @param slug the slug of the restored object; a saved query always retains its ID
   * @param rename returns the JSON of a stored resource with the name that {@code slug} specifies
   */
  public Restoration restore(TrashEntry entry, String slug, UnaryOperator<String> rename) {
    String tenant = entry.key().tenant();
    try {
      return database.transact(
          connection -> {
            String lock = "SELECT id FROM trash" + BY_ID + " FOR UPDATE";
            if (JdbcStatements.find(connection, lock, row -> true, tenant, entry.id()).isEmpty()) {
              return Restoration.GONE;
            }
            insertRows(connection, entry, slug, rename);
            DeletedUsage.restore(
                connection, entry, new ContentKey(tenant, entry.key().kind(), slug));
            JdbcStatements.update(connection, "DELETE FROM trash" + BY_ID, tenant, entry.id());
            return Restoration.RESTORED;
          });
    } catch (WeirException e) {
      if (e.code() == ErrorCode.ALREADY_EXISTS) {
        return Restoration.SLUG_TAKEN;
      }
      throw e;
    }
  }

  /** Deletes an entry permanently, and returns whether it existed. */
  public boolean delete(TrashEntry entry) {
    return database.transact(
        connection ->
            JdbcStatements.update(
                    connection, "DELETE FROM trash" + BY_ID, entry.key().tenant(), entry.id())
                > 0);
  }

  /** Permanently deletes the entries of all tenants that were added until the given time. */
  public void deleteUntil(long epochMillis) {
    int unused =
        database.transact(
            connection ->
                JdbcStatements.update(
                    connection, "DELETE FROM trash WHERE deleted_at <= ?", epochMillis));
  }

  /** Locks the row of an object, and returns the ID of its owner. */
  private static Optional<String> lock(Connection connection, ContentTable table)
      throws SQLException {
    return JdbcStatements.find(
        connection,
        "SELECT owner FROM " + table.name() + " WHERE " + table.where() + " FOR UPDATE",
        row -> row.getString(1),
        table.values().toArray());
  }

  /** Copies rows to the trash, numbered from {@code first}, and returns the next number. */
  private static int copy(Connection connection, TrashEntry entry, ContentTable table, int first)
      throws SQLException {
    int ordinal = first;
    String sql = "SELECT * FROM " + table.name() + " WHERE " + table.where() + " FOR UPDATE";
    try (PreparedStatement select = connection.prepareStatement(sql);
        ResultSet rows = stream(select, table.values())) {
      while (rows.next()) {
        JdbcStatements.update(
            connection,
            "INSERT INTO trash_row (tenant, id, ordinal, source_table, row_json)"
                + " VALUES (?, ?, ?, ?, ?)",
            entry.key().tenant(),
            entry.id(),
            ordinal++,
            table.name(),
            RowJson.write(rows));
      }
    }
    return ordinal;
  }

  private static void insertRows(
      Connection connection, TrashEntry entry, String slug, UnaryOperator<String> rename)
      throws SQLException {
    ContentKey key = new ContentKey(entry.key().tenant(), entry.key().kind(), slug);
    // One query for each row, because MySQL's driver reads the rest of a streamed result into
    // memory before it runs another statement.
    for (int ordinal = 0; ; ordinal++) {
      Optional<Map.Entry<String, String>> stored =
          JdbcStatements.find(
              connection,
              "SELECT source_table, row_json FROM trash_row" + BY_ID + " AND ordinal = ?",
              found -> Map.entry(found.getString(1), found.getString(2)),
              key.tenant(),
              entry.id(),
              ordinal);
      if (stored.isEmpty()) {
        return;
      }
      ObjectNode row = RowJson.parse(stored.get().getValue());
      if (row.has("slug")) {
        row.put("slug", slug);
        if (row.has("resource")) {
          row.put("resource", rename.apply(row.path("resource").asText()));
        }
      }
      if (row.has("declared")
          && !ContentIdentity.isMarkedAsDeclared(RowJson.parse(row.path("resource").asText()))) {
        // A pruned object that a user restores is no longer managed.
        row.put("declared", 0);
      }
      RowJson.insert(connection, stored.get().getKey(), row);
      if (ordinal == 0) {
        // The object's own row has claimed the slug. Work that was running when an earlier object
        // of this name was deleted may have left rows behind.
        ContentTable.deleteDependents(connection, key);
      }
    }
  }

  private static ResultSet stream(PreparedStatement select, List<Object> values)
      throws SQLException {
    for (int i = 0; i < values.size(); i++) {
      select.setObject(i + 1, values.get(i));
    }
    select.setFetchSize(FETCH_ROWS);
    return select.executeQuery();
  }

  private static TrashEntry entry(String tenant, ResultSet row) throws SQLException {
    ContentKind kind = ContentKind.find(row.getString("kind")).orElseThrow();
    return new TrashEntry(
        row.getString("id"),
        new ContentKey(tenant, kind, row.getString("original_slug")),
        row.getString("title"),
        row.getString("owner"),
        row.getString("deleted_by"),
        row.getLong("deleted_at"));
  }
}
