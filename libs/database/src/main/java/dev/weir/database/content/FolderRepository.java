package dev.weir.database.content;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stores the grant lists of folders, by normalized path. Thread-safe. */
public final class FolderRepository {
  private final MetadataDatabase database;

  FolderRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Returns all grant lists by path. */
  public Map<String, Sharing> list(String tenant) {
    return database.transact(connection -> list(connection, tenant));
  }

  static Map<String, Sharing> list(Connection connection, String tenant) throws SQLException {
    return select(connection, "", tenant);
  }

  /** Loads the lists that apply to a folder. */
  public FolderGrants load(String tenant, @Nullable String folder) {
    return folder == null
        ? FolderGrants.NONE
        : database.transact(connection -> load(connection, tenant, folder));
  }

  static FolderGrants load(Connection connection, String tenant, @Nullable String folder)
      throws SQLException {
    List<String> paths = FolderGrants.listPaths(folder);
    if (paths.isEmpty()) {
      return FolderGrants.NONE;
    }
    String condition = " AND folder IN (?" + ", ?".repeat(paths.size() - 1) + ")";
    return FolderGrants.of(
        folder,
        select(connection, condition, Stream.concat(Stream.of(tenant), paths.stream()).toArray()));
  }

  /**
   * Creates or replaces a list. It is updated in place, so that no reader finds the folder open.
   */
  public void put(String tenant, String path, Sharing sharing) {
    @Nullable Object[] values = {sharing.readersColumn(), sharing.editorsColumn(), tenant, path};
    database.transact(
        connection -> {
          int updated =
              JdbcStatements.update(
                  connection,
                  "UPDATE content_folder SET readers = ?, editors = ? WHERE tenant = ? AND folder = ?",
                  values);
          return updated > 0
              ? updated
              : JdbcStatements.update(
                  connection,
                  "INSERT INTO content_folder (readers, editors, tenant, folder) VALUES (?, ?, ?, ?)",
                  values);
        });
  }

  /** Deletes a list, and returns whether it existed. */
  public boolean delete(String tenant, String path) {
    return database.transact(
        connection ->
            JdbcStatements.update(
                    connection,
                    "DELETE FROM content_folder WHERE tenant = ? AND folder = ?",
                    tenant,
                    path)
                > 0);
  }

  private static Map<String, Sharing> select(
      Connection connection, String condition, Object... values) throws SQLException {
    return JdbcStatements.list(
            connection,
            "SELECT folder, readers, editors FROM content_folder WHERE tenant = ?" + condition,
            row -> Map.entry(row.getString(1), Sharing.parse(row.getString(2), row.getString(3))),
            values)
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }
}
