package dev.weir.database.notebook;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.AdditionalWrite;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Stores the Yjs documents of collaboratively edited notebooks. Edits to one document are
 * serialized, so a reader that has seen an edit number has seen all lower numbers. Thread-safe.
 */
public final class NotebookDocumentRepository {
  /**
   * Maximum number of unsaved edits. Further edits are rejected until the notebook has been saved.
   */
  public static final int UNSAVED_MAX = 10_000;

  /** Maximum total size of unsaved edits. */
  public static final long UNSAVED_BYTES_MAX = 32L << 20;

  private static final String BY_NOTEBOOK = " WHERE tenant = ? AND slug = ?";
  private static final String BY_DOCUMENT = " WHERE document = ?";

  private final MetadataDatabase database;

  public NotebookDocumentRepository(MetadataDatabase database) {
    this.database = database;
  }

  /**
   * How far a notebook's collaborative document has been edited.
   *
   * @param lastEdit number of the latest edit
   * @param changed whether the stored notebook was modified other than through the document
   */
  public record Progress(String document, long lastEdit, boolean changed) {}

  /** Returns the document of a notebook with all its edits. */
  public Optional<NotebookDocument> find(String tenant, String slug) {
    return database.transact(
        connection -> {
          // Lock the row, so that the compacted document state and the later edits are read
          // consistently.
          Optional<NotebookDocument> found =
              JdbcStatements.find(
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
          NotebookDocument withoutEdits = found.get();
          return Optional.of(
              new NotebookDocument(
                  withoutEdits.id(),
                  withoutEdits.version(),
                  withoutEdits.stateEdit(),
                  withoutEdits.savedEdit(),
                  withoutEdits.lastEdit(),
                  withoutEdits.state(),
                  list(connection, withoutEdits.id(), withoutEdits.stateEdit())));
        });
  }

  /**
   * Returns the latest edit number of a notebook's collaborative document, or empty if the notebook
   * or the document does not exist.
   */
  public Optional<Progress> findProgress(String tenant, String slug) {
    return database.transact(
        connection ->
            JdbcStatements.find(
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

  /**
   * Lists a document's edits after the given edit number. Edits that were already compacted into
   * the document's stored state are not included.
   */
  public List<NotebookEdit> listAfter(String document, long edit) {
    return database.transact(connection -> list(connection, document, edit));
  }

  private static List<NotebookEdit> list(Connection connection, String document, long after)
      throws SQLException {
    return JdbcStatements.list(
        connection,
        "SELECT edit, content FROM notebook_edit" + BY_DOCUMENT + " AND edit > ? ORDER BY edit",
        row -> new NotebookEdit(row.getLong(1), row.getBytes(2)),
        document,
        after);
  }

  /** Lists the IDs of the users who made a document's unsaved edits, most recent editor first. */
  public List<String> listUnsavedEditors(NotebookDocument document) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT principal FROM notebook_edit"
                    + BY_DOCUMENT
                    + " AND edit > ? AND edit <= ? GROUP BY principal ORDER BY MAX(edit) DESC",
                row -> row.getString(1),
                document.id(),
                document.savedEdit(),
                document.lastEdit()));
  }

  /** Lists all notebooks whose documents have unsaved edits. */
  public List<UnsavedNotebook> listUnsaved() {
    return database.transact(
        connection ->
            JdbcStatements.list(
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
   * Creates the document of a notebook.
   *
   * @param state the Yjs state that matches the notebook at {@code version}
   * @return false if the notebook already has a document; nothing is changed in that case
   */
  public boolean create(String tenant, String slug, String id, long version, byte[] state) {
    try {
      return database.transact(
              connection ->
                  JdbcStatements.update(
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
   * Appends an edit.
   *
   * @return the edit's number, or empty if the document no longer exists
   * @throws WeirException QUEUE_FULL if there are too many unsaved edits
   */
  public OptionalLong add(String document, String principal, byte[] content) {
    return database.transact(connection -> add(connection, document, principal, content));
  }

  private static OptionalLong add(
      Connection connection, String document, String principal, byte[] content)
      throws SQLException {
    int updated =
        JdbcStatements.update(
            connection,
            "UPDATE notebook_document SET last_edit = last_edit + 1" + BY_DOCUMENT,
            document);
    if (updated == 0) {
      return OptionalLong.empty();
    }
    long[] numbers =
        JdbcStatements.find(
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
          "The notebook has too many unsaved changes.",
          "The notebook page shows why the notebook cannot be saved. Fix that problem, or undo "
              + "the change that caused it.");
    }
    int unused =
        JdbcStatements.update(
            connection,
            "INSERT INTO notebook_edit (document, edit, principal, content) VALUES (?, ?, ?, ?)",
            document,
            numbers[0],
            principal,
            content);
    return OptionalLong.of(numbers[0]);
  }

  /**
   * Merges a change that was made directly to the stored notebook into the notebook's collaborative
   * document.
   *
   * @param seen the document that the change was computed against
   * @param version the notebook version that contains the change
   * @param state the document's saved state with the change applied
   * @param edit the change as an edit; null if the document already contains it
   * @return false if the document was saved concurrently; nothing is changed in that case
   */
  public boolean mergeExternalChange(
      NotebookDocument seen, long version, String principal, byte[] state, byte @Nullable [] edit) {
    return database.transact(
        connection -> {
          int updated =
              JdbcStatements.update(
                  connection,
                  "UPDATE notebook_document SET version = ?, state = ?, state_edit = saved_edit"
                      + BY_DOCUMENT
                      + " AND version = ? AND saved_edit = ?",
                  version,
                  state,
                  seen.id(),
                  seen.version(),
                  seen.savedEdit());
          if (updated > 0 && edit != null) {
            long number = add(connection, seen.id(), principal, edit).orElseThrow();
            if (seen.savedEdit() == number - 1) {
              // There are no other unsaved edits, so the document and the notebook now match.
              JdbcStatements.update(
                  connection,
                  "UPDATE notebook_document SET saved_edit = ?, state_edit = ?" + BY_DOCUMENT,
                  number,
                  number,
                  seen.id());
            }
          }
          return updated > 0;
        });
  }

  /** Records that the stored notebook matches the document; see {@link #markSaved}. */
  public void save(NotebookDocument document, byte @Nullable [] state) {
    database.transact(
        connection -> {
          markSaved(document, state).store(connection, document.version());
          return true;
        });
  }

  /**
   * Returns a write that records that the stored notebook matches its collaborative document. Run
   * it in the transaction that stores the notebook. With two transactions, a crash between them
   * would make the saved notebook look like a change made outside the document.
   *
   * @param state the compacted document, which replaces the edits so far; null to skip compaction
   */
  public static AdditionalWrite markSaved(NotebookDocument document, byte @Nullable [] state) {
    return (connection, version) -> {
      int updated =
          JdbcStatements.update(
              connection,
              "UPDATE notebook_document SET version = ?, saved_edit = ?"
                  + BY_DOCUMENT
                  + " AND saved_edit = ?",
              version,
              document.lastEdit(),
              document.id(),
              document.savedEdit());
      if (updated == 0 || state == null) {
        return;
      }
      JdbcStatements.update(
          connection,
          "UPDATE notebook_document SET state = ?, state_edit = saved_edit" + BY_DOCUMENT,
          state,
          document.id());
      // Retain the latest edits for other web servers, which may not have read them yet.
      JdbcStatements.update(
          connection,
          "DELETE FROM notebook_edit" + BY_DOCUMENT + " AND edit <= ?",
          document.id(),
          document.savedEdit());
    };
  }
}
