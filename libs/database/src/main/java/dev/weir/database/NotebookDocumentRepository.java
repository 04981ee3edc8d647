package dev.weir.database;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The documents in which people write notebooks together. Edits of one document are written one
 * after another, so that whoever has seen a number has seen all below it. Thread-safe.
 */
public final class NotebookDocumentRepository {
  /** More than this are not taken before the notebook itself could be saved. */
  public static final int UNSAVED_MAX = 10_000;

  /** Nor are more bytes of them. */
  public static final long UNSAVED_BYTES_MAX = 32L << 20;

  private static final String BY_NOTEBOOK = " WHERE tenant = ? AND slug = ?";
  private static final String BY_DOCUMENT = " WHERE document = ?";

  private final MetadataDatabase database;

  public NotebookDocumentRepository(MetadataDatabase database) {
    this.database = database;
  }

  /**
   * How far a document is.
   *
   * @param lastEdit the last of all edits
   * @param changed whether the notebook was stored past the document
   */
  public record Progress(String document, long lastEdit, boolean changed) {}

  /** The document of a notebook with all its edits. */
  public Optional<NotebookDocument> find(String tenant, String slug) {
    return database.transact(
        connection -> {
          // Locked, so that state and edits are of the same moment.
          Optional<NotebookDocument> found =
              Statements.find(
                  connection,
                  "SELECT document, version, state_edit, saved_edit, last_edit, state"
                      + " FROM notebook_document"
                      + BY_NOTEBOOK
                      + " FOR UPDATE",
                  row ->
                      new NotebookDocument(
                          row.getString(1),
                          row.getLong(2),
                          row.getLong(3),
                          row.getLong(4),
                          row.getLong(5),
                          row.getBytes(6),
                          List.of()),
                  tenant,
                  slug);
          if (found.isEmpty()) {
            return found;
          }
          NotebookDocument without = found.get();
          return Optional.of(
              new NotebookDocument(
                  without.id(),
                  without.version(),
                  without.stateEdit(),
                  without.savedEdit(),
                  without.lastEdit(),
                  without.state(),
                  list(connection, without.id(), without.stateEdit())));
        });
  }

  /** How far the document of a notebook is; none when one of the two is not there. */
  public Optional<Progress> findProgress(String tenant, String slug) {
    return database.transact(
        connection ->
            Statements.find(
                connection,
                "SELECT d.document, d.last_edit, d.version, c.version"
                    + " FROM notebook_document d JOIN content c"
                    + " ON c.tenant = d.tenant AND c.slug = d.slug AND c.kind = ?"
                    + " WHERE d.tenant = ? AND d.slug = ?",
                row ->
                    new Progress(
                        row.getString(1), row.getLong(2), row.getLong(3) != row.getLong(4)),
                ContentKind.NOTEBOOK.label(),
                tenant,
                slug));
  }

  /** Edits after that number, as far as they are still kept one by one. */
  public List<NotebookEdit> listAfter(String document, long edit) {
    return database.transact(connection -> list(connection, document, edit));
  }

  private static List<NotebookEdit> list(Connection connection, String document, long after)
      throws SQLException {
    return Statements.list(
        connection,
        "SELECT edit, content FROM notebook_edit" + BY_DOCUMENT + " AND edit > ? ORDER BY edit",
        row -> new NotebookEdit(row.getLong(1), row.getBytes(2)),
        document,
        after);
  }

  /** The ids of the users who made the unsaved edits of a document, the latest editor first. */
  public List<String> listUnsavedEditors(NotebookDocument document) {
    return database.transact(
        connection ->
            Statements.list(
                connection,
                "SELECT principal FROM notebook_edit"
                    + BY_DOCUMENT
                    + " AND edit > ? AND edit <= ? GROUP BY principal ORDER BY MAX(edit) DESC",
                row -> row.getString(1),
                document.id(),
                document.savedEdit(),
                document.lastEdit()));
  }

  /** Every notebook whose document has edits that the stored notebook lacks. */
  public List<UnsavedNotebook> listUnsaved() {
    return database.transact(
        connection ->
            Statements.list(
                connection,
                "SELECT d.tenant, d.slug, d.last_edit, e.principal"
                    + " FROM notebook_edit e JOIN notebook_document d"
                    + " ON d.document = e.document AND d.last_edit = e.edit"
                    + " WHERE d.last_edit > d.saved_edit",
                row ->
                    new UnsavedNotebook(
                        row.getString(1), row.getString(2), row.getLong(3), row.getString(4))));
  }

  /**
   * Begins the document of a notebook.
   *
   * @param state that says what the notebook does at {@code version}
   * @return false when there is one: nothing was changed
   */
  public boolean begin(String tenant, String slug, String id, long version, byte[] state) {
    try {
      return database.transact(
              connection ->
                  Statements.update(
                      connection,
                      "INSERT INTO notebook_document (tenant, slug, document, version, state_edit,"
                          + " saved_edit, last_edit, state) VALUES (?, ?, ?, ?, 0, 0, 0, ?)",
                      tenant,
                      slug,
                      id,
                      version,
                      state))
          > 0;
    } catch (WeirException e) {
      if (e.code() == ErrorCode.ALREADY_EXISTS) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Adds an edit.
   *
   * @return its number; none when the document is no longer there
   * @throws WeirException QUEUE_FULL
   */
  public OptionalLong add(String document, String principal, byte[] content) {
    return database.transact(connection -> add(connection, document, principal, content));
  }

  private static OptionalLong add(
      Connection connection, String document, String principal, byte[] content)
      throws SQLException {
    int touched =
        Statements.update(
            connection,
            "UPDATE notebook_document SET last_edit = last_edit + 1" + BY_DOCUMENT,
            document);
    if (touched == 0) {
      return OptionalLong.empty();
    }
    long[] numbers =
        Statements.find(
                connection,
                "SELECT last_edit, saved_edit, (SELECT SUM(OCTET_LENGTH(content))"
                    + " FROM notebook_edit e WHERE e.document = d.document"
                    + " AND e.edit > d.saved_edit) FROM notebook_document d"
                    + BY_DOCUMENT,
                row -> new long[] {row.getLong(1), row.getLong(2), row.getLong(3)},
                document)
            .orElseThrow();
    if (numbers[0] - numbers[1] > UNSAVED_MAX || numbers[2] + content.length > UNSAVED_BYTES_MAX) {
      throw new WeirException(
          ErrorCode.QUEUE_FULL,
          "Too much was written since the notebook could be stored last.",
          "Its page says why it cannot be. Put that right, or take it back.");
    }
    int unused =
        Statements.update(
            connection,
            "INSERT INTO notebook_edit (document, edit, principal, content) VALUES (?, ?, ?, ?)",
            document,
            numbers[0],
            principal,
            content);
    return OptionalLong.of(numbers[0]);
  }

  /**
   * Takes into a document what somebody has stored past it.
   *
   * @param seen the document that the change was made for
   * @param version of the notebook that has the change
   * @param state the document as it was saved, with the change
   * @param edit the change alone; null when the document says it already
   * @return false when the document has been saved meanwhile: nothing was changed
   */
  public boolean take(
      NotebookDocument seen, long version, String principal, byte[] state, byte @Nullable [] edit) {
    return database.transact(
        connection -> {
          int touched =
              Statements.update(
                  connection,
                  "UPDATE notebook_document SET version = ?, state = ?, state_edit = saved_edit"
                      + BY_DOCUMENT
                      + " AND version = ? AND saved_edit = ?",
                  version,
                  state,
                  seen.id(),
                  seen.version(),
                  seen.savedEdit());
          if (touched > 0 && edit != null) {
            long number = add(connection, seen.id(), principal, edit).orElseThrow();
            if (seen.savedEdit() == number - 1) {
              // Nothing else was written: the two say the same.
              Statements.update(
                  connection,
                  "UPDATE notebook_document SET saved_edit = ?, state_edit = ?" + BY_DOCUMENT,
                  number,
                  number,
                  seen.id());
            }
          }
          return touched > 0;
        });
  }

  /** Notes that a notebook is stored as a document says it; see {@link #saved}. */
  public void save(NotebookDocument document, byte @Nullable [] state) {
    database.transact(
        connection -> {
          saved(document, state).store(connection, document.version());
          return true;
        });
  }

  /**
   * Notes that a notebook is stored as its document says it, together with the notebook: after a
   * crash in between, its text would be taken for somebody else's.
   *
   * @param state all of the document in one, instead of its edits until now; null: it has few
   */
  public static StoredBeside saved(NotebookDocument document, byte @Nullable [] state) {
    return (connection, version) -> {
      int touched =
          Statements.update(
              connection,
              "UPDATE notebook_document SET version = ?, saved_edit = ?"
                  + BY_DOCUMENT
                  + " AND saved_edit = ?",
              version,
              document.lastEdit(),
              document.id(),
              document.savedEdit());
      if (touched == 0 || state == null) {
        return;
      }
      Statements.update(
          connection,
          "UPDATE notebook_document SET state = ?, state_edit = saved_edit" + BY_DOCUMENT,
          state,
          document.id());
      // The last ones stay for other web servers, which may not have read them yet.
      Statements.update(
          connection,
          "DELETE FROM notebook_edit" + BY_DOCUMENT + " AND edit <= ?",
          document.id(),
          document.savedEdit());
    };
  }

  static void delete(Connection connection, String tenant, String slug) throws SQLException {
    Statements.update(
        connection,
        "DELETE FROM notebook_edit WHERE document IN (SELECT document FROM notebook_document"
            + BY_NOTEBOOK
            + ")",
        tenant,
        slug);
    Statements.update(connection, "DELETE FROM notebook_document" + BY_NOTEBOOK, tenant, slug);
  }
}
