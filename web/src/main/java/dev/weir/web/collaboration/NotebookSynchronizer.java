package dev.weir.web.collaboration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.failsafe.RetryPolicy;
import dev.weir.content.ContentChange;
import dev.weir.content.ContentWriter;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.task.Retries;
import dev.weir.crds.notebook.Notebook;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.notebook.NotebookDocument;
import dev.weir.database.notebook.NotebookDocumentRepository;
import dev.weir.web.collaboration.NotebookScript.Change;
import dev.weir.web.collaboration.NotebookScript.Contents;
import dev.weir.web.content.ContentStore;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Synchronizes a stored notebook with the Yjs document in which users edit it. The stored notebook
 * is the source of truth for all other readers: edits are saved to it, and external changes to it
 * are applied to the document as edits. Thread-safe.
 */
final class NotebookSynchronizer {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  /**
   * Maximum number of edits that are stored individually. Above it, the edits are compacted into
   * the document's state.
   */
  private static final int EDITS_MAX = 200;

  /**
   * Maximum length in characters of a notebook spec that collaborative editing saves. Reading a
   * longer spec after every edit would be too slow. The limit is twice the size of a notebook with
   * 1,000 cells of 500 characters.
   */
  static final int SPEC_LENGTH_MAX = 1_000_000;

  /** Retries when the notebook is stored concurrently. */
  private static final RetryPolicy<Object> CONFLICTS =
      Retries.whileFalseOrEmpty().withMaxAttempts(20).build();

  private static final List<String> SHARING_FIELDS = List.of("visibility", "grants");

  private final ContentStore<Notebook, StoredContent> store;
  private final ContentRepository notebooks;
  private final NotebookDocumentRepository documents;
  private final NotebookScript script;

  NotebookSynchronizer(
      ContentStore<Notebook, StoredContent> store,
      ContentRepository notebooks,
      NotebookDocumentRepository documents,
      NotebookScript script) {
    this.store = store;
    this.notebooks = notebooks;
    this.documents = documents;
    this.script = script;
  }

  /**
   * Checks that the caller may view the notebook, and returns whether they may also edit it.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  boolean isEditable(Caller caller, String slug) {
    StoredContent stored =
        store
            .find(caller, Slug.parse(slug))
            .orElseThrow(() -> ContentWriter.notFound(key(caller, slug)));
    ContentWriter.checkReader(caller, stored.summary());
    return store.isEditable(caller, stored, store.document(stored));
  }

  /**
   * Returns whether the caller may view the notebook. Returns true for a deleted notebook, because
   * deletion disconnects all participants anyway.
   */
  boolean isReadable(Caller caller, String slug) {
    return store
        .find(caller, Slug.parse(slug))
        .map(stored -> stored.summary().mayRead(caller))
        .orElse(true);
  }

  /**
   * Returns the notebook's document, synchronized with the stored notebook.
   *
   * @param createIfMissing whether to create the document if it does not exist
   */
  Optional<NotebookDocument> open(Caller caller, String slug, boolean createIfMissing) {
    return Retries.get(CONFLICTS, () -> tryOpen(caller, slug, createIfMissing))
        .orElseThrow(() -> contention(slug));
  }

  /**
   * Returns the Yjs updates of a document. A viewer gets them merged, because the individual edits
   * contain the text that was deleted, possibly before the notebook was shared.
   */
  List<byte[]> listUpdates(NotebookDocument document, boolean editable) {
    return editable || document.edits().isEmpty()
        ? document.updates()
        : List.of(script.state(document));
  }

  /** Returns the result of {@link #open}, or empty if the document must be read again. */
  private Optional<Optional<NotebookDocument>> tryOpen(
      Caller caller, String slug, boolean createIfMissing) {
    // Read the Yjs document before the stored notebook, so that the version recorded in the
    // document is never newer than the notebook's version.
    Optional<NotebookDocument> document = documents.find(caller.tenant(), slug);
    StoredContent stored = load(caller, slug);
    if (document.isPresent() && document.get().version() == stored.version()) {
      return Optional.of(document);
    }
    if (document.isPresent()) {
      applyExternalChange(document.get(), stored);
    } else if (!createIfMissing) {
      return Optional.of(document);
    } else {
      boolean unused =
          documents.create(
              caller.tenant(),
              slug,
              UUID.randomUUID().toString(),
              stored.version(),
              script.create(spec(stored)));
    }
    return Optional.empty();
  }

  /**
   * Records a change that was made to the stored notebook outside of collaborative editing as an
   * edit of the Yjs document.
   */
  private void applyExternalChange(NotebookDocument document, StoredContent stored) {
    Change change = script.change(document.savedUpdates(), spec(stored));
    boolean unused =
        documents.mergeExternalChange(
            document,
            stored.version(),
            stored.summary().authorship().userIds().getFirst(),
            change.state(),
            change.edit());
  }

  /**
   * Saves the document's pending edits to the stored notebook.
   *
   * @throws WeirException for the same reasons as {@link ContentStore#put}
   */
  void save(Caller caller, String slug) {
    if (!Retries.get(CONFLICTS, () -> trySave(caller, slug))) {
      throw contention(slug);
    }
  }

  private boolean trySave(Caller caller, String slug) {
    Optional<NotebookDocument> found = open(caller, slug, false);
    if (found.isEmpty() || found.get().savedEdit() == found.get().lastEdit()) {
      return true;
    }
    NotebookDocument document = found.get();
    List<String> authors = documents.listUnsavedEditors(document);
    if (authors.isEmpty()) {
      // Another web server has already saved and compacted these edits.
      return false;
    }
    Contents contents = script.read(document);
    if (contents.resolvingEdit() != null) {
      OptionalLong unused =
          documents.add(document.id(), authors.getFirst(), contents.resolvingEdit());
      return false;
    }
    return store(caller, slug, document, contents.spec(), authors);
  }

  /** Stores the spec. Returns false if the notebook was changed concurrently. */
  private boolean store(
      Caller caller, String slug, NotebookDocument document, String spec, List<String> authors) {
    if (spec.length() > SPEC_LENGTH_MAX) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          String.format(
              Locale.ROOT,
              "The notebook has %,d characters, but collaborative editing supports at "
                  + "most %,d.",
              spec.length(),
              SPEC_LENGTH_MAX),
          "Shorten the notebook or move cells to another notebook. Your edits are saved as soon "
              + "as the notebook is within the size limit.");
    }
    byte[] state = document.edits().size() > EDITS_MAX ? script.state(document) : null;
    ObjectNode resource = store.document(load(caller, slug));
    JsonNode before = resource.path("spec").deepCopy();
    ObjectNode next = json(spec);
    // Preserve the stored sharing: editors may not change who has access.
    next.remove(SHARING_FIELDS);
    next.setAll(resource.withObject("/spec").retain(SHARING_FIELDS));
    resource.set("spec", next);
    resource.remove("status");
    try {
      StoredContent stored =
          store.put(
              caller,
              Slug.parse(slug),
              resource.toString(),
              new ContentChange(
                  OptionalLong.of(document.version()),
                  NotebookDocumentRepository.markSaved(document, state)
                      .and(CellRenameDetector.follow(key(caller, slug), before, next)),
                  authors));
      if (stored.version() == document.version()) {
        // The notebook was unchanged, so put() skipped the write that marks the edits as saved.
        documents.save(document, state);
      }
      return true;
    } catch (WeirException e) {
      if (e.code() == ErrorCode.COMMIT_CONFLICT) {
        return false;
      }
      throw e;
    }
  }

  private StoredContent load(Caller caller, String slug) {
    ContentKey key = key(caller, slug);
    return notebooks.find(key).orElseThrow(() -> ContentWriter.notFound(key));
  }

  private String spec(StoredContent stored) {
    return store.document(stored).path("spec").toString();
  }

  private static ContentKey key(Caller caller, String slug) {
    return new ContentKey(caller.tenant(), ContentKind.NOTEBOOK, slug);
  }

  private static ObjectNode json(String text) {
    return (ObjectNode) InternalJson.readTree(JSON, text);
  }

  private static WeirException contention(String slug) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "Could not save the notebook '" + slug + "' because of repeated concurrent changes.",
        "Wait for the automatic retry.");
  }
}
