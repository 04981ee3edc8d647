package dev.weir.database.notebook;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.jdbc.AdditionalWrite;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores the latest result of each notebook cell. Thread-safe. */
public final class NotebookResultRepository {
  /**
   * Maximum total length of a notebook's results, in characters. The oldest results are evicted
   * first.
   */
  public static final int CHARACTERS_MAX = 16 << 20;

  private static final String BY_NOTEBOOK = " WHERE tenant = ? AND slug = ?";

  private final MetadataDatabase database;

  public NotebookResultRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Lists all results of a notebook, in no particular order. */
  public List<NotebookResult> list(String tenant, String slug) {
    return list(BY_NOTEBOOK, tenant, slug);
  }

  public Optional<NotebookResult> find(String tenant, String slug, String cell) {
    return list(BY_NOTEBOOK + " AND cell = ?", tenant, slug, cell).stream().findFirst();
  }

  private List<NotebookResult> list(String where, Object... values) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT tenant, slug, cell, owner, ended_at, document FROM notebook_result" + where,
                row ->
                    new NotebookResult(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getLong(5),
                        row.getString(6)),
                values));
  }

  /** Stores a cell's result, replacing the previous one. */
  public void put(NotebookResult result) {
    database.put(
        "UPDATE notebook_result SET owner = ?, ended_at = ?, letters = ?, document = ?"
            + BY_NOTEBOOK
            + " AND cell = ?",
        "INSERT INTO notebook_result (owner, ended_at, letters, document, tenant, slug, cell)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
        result.owner(),
        result.endedEpochMillis(),
        result.document().length(),
        result.document(),
        result.tenant(),
        result.slug(),
        result.cell());
    database.transact(connection -> evictOldest(connection, result));
  }

  /**
   * Returns a write that moves results to renamed cells when the notebook is stored. If a cell has
   * results under both names, the newer one is retained.
   *
   * @param names new cell names by old name; no name is both old and new
   */
  public static AdditionalWrite renamed(ContentKey notebook, Map<String, String> names) {
    return (connection, version) -> {
      for (Map.Entry<String, String> name : names.entrySet()) {
        rename(connection, notebook, name.getKey(), name.getValue());
      }
    };
  }

  private static int rename(Connection connection, ContentKey notebook, String old, String name)
      throws SQLException {
    List<String> oldestFirst =
        JdbcStatements.list(
            connection,
            "SELECT cell FROM notebook_result"
                + BY_NOTEBOOK
                + " AND cell IN (?, ?) ORDER BY ended_at",
            row -> row.getString(1),
            notebook.tenant(),
            notebook.slug(),
            old,
            name);
    if (oldestFirst.size() > 1) {
      int unused =
          JdbcStatements.update(
              connection,
              "DELETE FROM notebook_result" + BY_NOTEBOOK + " AND cell = ?",
              notebook.tenant(),
              notebook.slug(),
              oldestFirst.getFirst());
    }
    return JdbcStatements.update(
        connection,
        "UPDATE notebook_result SET cell = ?" + BY_NOTEBOOK + " AND cell = ?",
        name,
        notebook.tenant(),
        notebook.slug(),
        old);
  }

  private record Size(String cell, int length) {}

  private static int evictOldest(Connection connection, NotebookResult stored) throws SQLException {
    List<Size> newestFirst =
        JdbcStatements.list(
            connection,
            "SELECT cell, letters FROM notebook_result"
                + BY_NOTEBOOK
                + " ORDER BY ended_at DESC, cell",
            row -> new Size(row.getString(1), row.getInt(2)),
            stored.tenant(),
            stored.slug());
    long characters = 0;
    int deleted = 0;
    for (Size each : newestFirst) {
      characters += each.length();
      if (characters > CHARACTERS_MAX) {
        deleted +=
            JdbcStatements.update(
                connection,
                "DELETE FROM notebook_result" + BY_NOTEBOOK + " AND cell = ?",
                stored.tenant(),
                stored.slug(),
                each.cell());
      }
    }
    return deleted;
  }
}
