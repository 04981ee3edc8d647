package dev.weir.database.content;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ObjectId;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Stores users' lists. Thread-safe. */
public final class ListRepository {
  private static final String BY_TENANT = " WHERE tenant = ?";
  private static final String BY_ID = BY_TENANT + " AND id = ?";

  private final MetadataDatabase database;

  public ListRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Returns the lists of all users, in no particular order. */
  public List<StoredList> list(String tenant) {
    return database.transact(connection -> select(connection, BY_TENANT, tenant));
  }

  public Optional<StoredList> find(String tenant, String id) {
    return database.transact(connection -> select(connection, BY_ID, tenant, id)).stream()
        .findFirst();
  }

  /** Stores a new list without its items. */
  public void insert(String tenant, StoredList list) {
    update(
        "INSERT INTO content_list (tenant, id, title, description, owner, readers, editors)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
        tenant,
        list.id(),
        list.title(),
        list.description(),
        list.ownerId(),
        list.sharing().readersColumn(),
        list.sharing().editorsColumn());
  }

  public void describe(String tenant, String id, String title, String description) {
    update(
        "UPDATE content_list SET title = ?, description = ?" + BY_ID,
        title,
        description,
        tenant,
        id);
  }

  public void share(String tenant, String id, Sharing sharing) {
    update(
        "UPDATE content_list SET readers = ?, editors = ?" + BY_ID,
        sharing.readersColumn(),
        sharing.editorsColumn(),
        tenant,
        id);
  }

  public void delete(String tenant, String id) {
    update("DELETE FROM content_list" + BY_ID, tenant, id);
  }

  /**
   * Replaces the items of a list, if it exists. Concurrent changes are applied one after another.
   *
   * @param change returns the new items for the current ones; may be called more than once
   */
  public void changeItems(String tenant, String id, UnaryOperator<List<ObjectId>> change) {
    boolean unused =
        database.transact(
            connection -> {
              String lock = "SELECT id FROM content_list" + BY_ID + " FOR UPDATE";
              if (JdbcStatements.find(connection, lock, row -> true, tenant, id).isEmpty()) {
                return false;
              }
              List<ObjectId> items =
                  change.apply(
                      selectItems(connection, BY_ID, tenant, id).getOrDefault(id, List.of()));
              JdbcStatements.update(
                  connection, "DELETE FROM content_list_item" + BY_ID, tenant, id);
              for (int i = 0; i < items.size(); i++) {
                JdbcStatements.update(
                    connection,
                    "INSERT INTO content_list_item (tenant, id, kind, object_id, ordinal) VALUES (?, ?, ?, ?, ?)",
                    tenant,
                    id,
                    items.get(i).kind().label(),
                    items.get(i).id(),
                    i);
              }
              return true;
            });
  }

  private void update(String sql, @Nullable Object... values) {
    int unused = database.transact(connection -> JdbcStatements.update(connection, sql, values));
  }

  private static List<StoredList> select(Connection connection, String where, Object... values)
      throws SQLException {
    Map<String, List<ObjectId>> items = selectItems(connection, where, values);
    return JdbcStatements.list(
        connection,
        "SELECT id, title, description, owner, readers, editors FROM content_list" + where,
        row ->
            new StoredList(
                row.getString("id"),
                row.getString("title"),
                row.getString("description"),
                row.getString("owner"),
                Sharing.parse(row.getString("readers"), row.getString("editors")),
                items.getOrDefault(row.getString("id"), List.of())),
        values);
  }

  /** Returns the items in order, by the ID of their list. */
  private static Map<String, List<ObjectId>> selectItems(
      Connection connection, String where, Object... values) throws SQLException {
    return JdbcStatements.list(
            connection,
            "SELECT id, kind, object_id FROM content_list_item" + where + " ORDER BY id, ordinal",
            row -> Map.entry(row.getString("id"), ObjectId.read(row)),
            values)
        .stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
  }
}
