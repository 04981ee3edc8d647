package dev.weir.web.collaboration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ContentChange;
import dev.weir.content.ContentWriter;
import dev.weir.content.Slug;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Caller;
import dev.weir.crds.notebook.Notebook;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import dev.weir.database.ContentRepository;
import dev.weir.database.NotebookCommentRepository;
import dev.weir.database.NotebookDocument;
import dev.weir.database.NotebookDocumentRepository;
import dev.weir.database.StoredContent;
import dev.weir.web.collaboration.NotebookScript.Change;
import dev.weir.web.collaboration.NotebookScript.Reading;
import dev.weir.web.content.ContentShelf;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Keeps the stored notebook and the document in which people write it the same. The notebook is the
 * truth for everybody else: what people type is stored into it, and what others store in it becomes
 * an edit of the document. Thread-safe.
 */
final class NotebookDocuments {
  private static final ObjectMapper JSON = JsonMappers.STRICT;

  /** So many edits are kept one by one before they are put together. */
  private static final int EDITS_MAX = 200;

  /**
   * A notebook whose definition is longer is not stored: reading it after each edit would take too
   * long. A thousand cells of five hundred characters are half of it.
   */
  static final int LETTERS_MAX = 1_000_000;

  /** So often it is tried again when others store the notebook at the same time. */
  private static final int ATTEMPTS_MAX = 20;

  private final ContentShelf<Notebook, StoredContent> shelf;
  private final ContentRepository notebooks;
  private final NotebookDocumentRepository documents;
  private final NotebookScript script;

  NotebookDocuments(
      ContentShelf<Notebook, StoredContent> shelf,
      ContentRepository notebooks,
      NotebookDocumentRepository documents,
      NotebookScript script) {
    this.shelf = shelf;
    this.notebooks = notebooks;
    this.documents = documents;
    this.script = script;
  }

  /**
   * Whether somebody who may see a notebook may write it, too.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  boolean isEditable(Caller caller, String slug) {
    StoredContent stored =
        shelf
            .find(caller, Slug.parse(slug))
            .orElseThrow(() -> ContentWriter.notFound(key(caller, slug)));
    ContentWriter.checkReader(caller, stored.summary());
    return shelf.isEditable(caller, stored, shelf.document(stored));
  }

  /** Whether the caller may see the notebook; true if it was deleted, which ends every visit. */
  boolean isReadable(Caller caller, String slug) {
    return shelf
        .find(caller, Slug.parse(slug))
        .map(stored -> stored.summary().mayRead(caller))
        .orElse(true);
  }

  /**
   * The document of a notebook as it is stored now.
   *
   * @param begins whether one is begun where there is none
   */
  Optional<NotebookDocument> open(Caller caller, String slug, boolean begins) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      // The document first: it is never ahead of the notebook then.
      Optional<NotebookDocument> document = documents.find(caller.tenant(), slug);
      StoredContent stored = load(caller, slug);
      if (document.isPresent() && document.get().version() == stored.version()) {
        return document;
      }
      if (document.isPresent()) {
        take(document.get(), stored);
      } else if (!begins) {
        return document;
      } else {
        boolean unused =
            documents.begin(
                caller.tenant(),
                slug,
                UUID.randomUUID().toString(),
                stored.version(),
                script.begin(spec(stored)));
      }
    }
    throw busy(slug);
  }

  /** Makes an edit of what somebody has stored past the document. */
  private void take(NotebookDocument document, StoredContent stored) {
    Change change = script.change(document.savedParts(), spec(stored));
    boolean unused =
        documents.take(
            document,
            stored.version(),
            stored.summary().authorship().userIds().getFirst(),
            change.state(),
            change.edit());
  }

  /**
   * Stores what people have written as the notebook.
   *
   * @throws WeirException when the notebook cannot be stored like that, as {@link ContentShelf#put}
   */
  void save(Caller caller, String slug) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Optional<NotebookDocument> found = open(caller, slug, false);
      if (found.isEmpty() || found.get().savedEdit() == found.get().lastEdit()) {
        return;
      }
      NotebookDocument document = found.get();
      List<String> authors = documents.listUnsavedEditors(document);
      if (authors.isEmpty()) {
        // Another web server has saved and compacted these edits meanwhile.
        continue;
      }
      Reading reading = script.read(document);
      if (reading.settling() != null) {
        OptionalLong unused = documents.add(document.id(), authors.getFirst(), reading.settling());
      } else if (store(caller, slug, document, reading.spec(), authors)) {
        return;
      }
    }
    throw busy(slug);
  }

  /** False when somebody else has stored the notebook meanwhile. */
  private boolean store(
      Caller caller, String slug, NotebookDocument document, String spec, List<String> authors) {
    if (spec.length() > LETTERS_MAX) {
      throw new WeirException(
          ErrorCode.INVALID_RESOURCE,
          String.format(
              Locale.ROOT,
              "The notebook has %,d characters, and people can write %,d together.",
              spec.length(),
              LETTERS_MAX),
          "Remove some, or move cells into another notebook. It is stored as soon as it is short"
              + " enough.");
    }
    byte[] state = document.edits().size() > EDITS_MAX ? script.state(document) : null;
    ObjectNode resource = shelf.document(load(caller, slug));
    JsonNode before = resource.path("spec").deepCopy();
    ObjectNode next = json(spec);
    // Whoever may write a notebook does not decide who else may.
    next.remove("grants");
    next.setAll(resource.withObject("/spec").retain("grants"));
    resource.set("spec", next);
    resource.remove("status");
    try {
      StoredContent stored =
          shelf.put(
              caller,
              Slug.parse(slug),
              resource.toString(),
              new ContentChange(
                  OptionalLong.of(document.version()),
                  NotebookDocumentRepository.saved(document, state)
                      .and(
                          NotebookCommentRepository.renamed(
                              key(caller, slug), CellNames.renamed(before, next))),
                  authors));
      if (stored.version() == document.version()) {
        // It said so already, and was not written again.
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
    return shelf.document(stored).path("spec").toString();
  }

  private static ContentKey key(Caller caller, String slug) {
    return new ContentKey(caller.tenant(), ContentKind.NOTEBOOK, slug);
  }

  private static ObjectNode json(String text) {
    try {
      return (ObjectNode) JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the script did not answer with JSON", e);
    }
  }

  private static WeirException busy(String slug) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        "Others store the notebook '" + slug + "' all the time.",
        "It is tried again in a moment.");
  }
}
