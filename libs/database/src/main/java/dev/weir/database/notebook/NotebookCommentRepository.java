package dev.weir.database.notebook;

import dev.weir.contracts.caller.Caller;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.jdbc.AdditionalWrite;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores comments on notebook cells. Thread-safe. */
public final class NotebookCommentRepository {
  private static final String COMMENT =
      "c.tenant, c.slug, c.id, c.thread, c.cell, c.author, c.written_at, c.resolved_by,"
          + " c.comment_text";
  private static final String BY_NOTEBOOK = " WHERE tenant = ? AND slug = ?";

  private final MetadataDatabase database;

  public NotebookCommentRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Lists all comments on a notebook, oldest first. */
  public List<NotebookComment> list(String tenant, String slug) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT "
                    + COMMENT
                    + " FROM notebook_comment c"
                    + BY_NOTEBOOK
                    + " ORDER BY written_at, id",
                NotebookCommentRepository::read,
                tenant,
                slug));
  }

  public Optional<NotebookComment> find(String tenant, String slug, String id) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                connection,
                "SELECT " + COMMENT + " FROM notebook_comment c" + BY_NOTEBOOK + " AND id = ?",
                NotebookCommentRepository::read,
                tenant,
                slug,
                id));
  }

  /** Returns the number of comments on a notebook. */
  public int count(String tenant, String slug) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                    connection,
                    "SELECT COUNT(*) FROM notebook_comment" + BY_NOTEBOOK,
                    row -> row.getInt(1),
                    tenant,
                    slug)
                .orElse(0));
  }

  /**
   * Stores a new comment. A reply reopens a resolved thread.
   *
   * @param mentioned IDs of the users that the comment mentions
   */
  public void add(NotebookComment comment, Collection<String> mentioned) {
    int unused =
        database.transact(
            connection -> {
              Object[] thread = {comment.tenant(), comment.slug(), comment.thread()};
              JdbcStatements.update(
                  connection,
                  "UPDATE notebook_comment SET resolved_by = NULL" + BY_NOTEBOOK + " AND id = ?",
                  thread);
              for (String principal : mentioned) {
                JdbcStatements.update(
                    connection,
                    "INSERT INTO notebook_mention (tenant, principal, id, slug)"
                        + " VALUES (?, ?, ?, ?)",
                    comment.tenant(),
                    principal,
                    comment.id(),
                    comment.slug());
              }
              return JdbcStatements.update(
                  connection,
                  "INSERT INTO notebook_comment"
                      + " (tenant, slug, id, thread, cell, author, written_at, comment_text)"
                      + " VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                  comment.tenant(),
                  comment.slug(),
                  comment.id(),
                  comment.thread(),
                  comment.cell(),
                  comment.author(),
                  comment.writtenEpochMillis(),
                  comment.text());
            });
  }

  /**
   * Resolves or reopens a thread.
   *
   * @param by the user who resolved it; null to reopen it
   */
  public void resolve(NotebookComment first, @Nullable String by) {
    int unused =
        database.transact(
            connection ->
                JdbcStatements.update(
                    connection,
                    "UPDATE notebook_comment SET resolved_by = ?" + BY_NOTEBOOK + " AND id = ?",
                    by,
                    first.tenant(),
                    first.slug(),
                    first.id()));
  }

  /** Deletes a comment. Deleting the first comment of a thread deletes the whole thread. */
  public void delete(NotebookComment comment) {
    String which = comment.isFirst() ? " AND thread = ?" : " AND id = ?";
    Object[] values = {comment.tenant(), comment.slug(), comment.id()};
    int unused =
        database.transact(
            connection -> {
              JdbcStatements.update(
                  connection,
                  "DELETE FROM notebook_mention WHERE tenant = ? AND id IN"
                      + " (SELECT id FROM notebook_comment"
                      + BY_NOTEBOOK
                      + which
                      + ")",
                  comment.tenant(),
                  comment.tenant(),
                  comment.slug(),
                  comment.id());
              return JdbcStatements.update(
                  connection, "DELETE FROM notebook_comment" + BY_NOTEBOOK + which, values);
            });
  }

  /**
   * Lists the comments that mention the caller, newest first. Includes only open threads in which
   * the caller has not replied since.
   *
   * @param limit maximum number of comments
   */
  public List<NotebookComment> listMentions(Caller caller, int limit) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT "
                    + COMMENT
                    + " FROM notebook_mention m"
                    + " JOIN notebook_comment c"
                    + " ON c.tenant = m.tenant AND c.slug = m.slug AND c.id = m.id"
                    + " JOIN notebook_comment f"
                    + " ON f.tenant = c.tenant AND f.slug = c.slug AND f.id = c.thread"
                    + " WHERE m.tenant = ? AND m.principal = ? AND f.resolved_by IS NULL"
                    + " AND NOT EXISTS (SELECT 1 FROM notebook_comment a WHERE a.tenant = c.tenant"
                    + " AND a.slug = c.slug AND a.thread = c.thread AND a.author = m.principal"
                    + " AND a.written_at > c.written_at)"
                    + " ORDER BY c.written_at DESC LIMIT ?",
                NotebookCommentRepository::read,
                caller.tenant(),
                caller.id(),
                limit));
  }

  /**
   * Returns a write that moves comments to renamed cells when the notebook is stored.
   *
   * @param names new cell names by old name
   */
  public static AdditionalWrite renamed(ContentKey notebook, Map<String, String> names) {
    return (connection, version) -> {
      // Rename through temporary names that no cell can have, because two cells may have swapped
      // names.
      for (String old : names.keySet()) {
        rename(connection, notebook, old, "#" + old);
      }
      for (Map.Entry<String, String> name : names.entrySet()) {
        rename(connection, notebook, "#" + name.getKey(), name.getValue());
      }
    };
  }

  private static void rename(Connection connection, ContentKey notebook, String old, String name)
      throws SQLException {
    int unused =
        JdbcStatements.update(
            connection,
            "UPDATE notebook_comment SET cell = ?" + BY_NOTEBOOK + " AND cell = ?",
            name,
            notebook.tenant(),
            notebook.slug(),
            old);
  }

  private static NotebookComment read(ResultSet row) throws SQLException {
    return new NotebookComment(
        row.getString(1),
        row.getString(2),
        row.getString(3),
        row.getString(4),
        row.getString(5),
        row.getString(6),
        row.getLong(7),
        row.getString(8),
        row.getString(9));
  }
}
