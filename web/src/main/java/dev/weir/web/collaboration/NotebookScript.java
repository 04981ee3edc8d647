package dev.weir.web.collaboration;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.notebook.NotebookDocument;
import dev.weir.database.notebook.NotebookEdit;
import dev.weir.report.image.EmbeddedScript;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes notebooks as Yjs documents with the web UI's code ({@code server.ts}).
 * Thread-safe; calls run one at a time.
 */
final class NotebookScript implements AutoCloseable {
  /** Maximum number of cached documents. One with 1,000 cells takes about 8 MB outside the heap. */
  private static final int CACHED_MAX = 20;

  /** Marks a cached document that must be decoded again before its next use. */
  private static final long STALE = -1;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final EmbeddedScript script =
      new EmbeddedScript(
          NotebookScript.class, "notebook.js", Map.of("weirRandom", unused -> RANDOM.nextInt()));

  /**
   * Maps the ID of each document that the script has cached to the number of the last edit applied
   * to it, in least-recently-used order. Guarded by {@code this}.
   */
  private final SequencedMap<String, Long> cached = new LinkedHashMap<>();

  /**
   * The contents of a document.
   *
   * @param spec the notebook's spec as JSON
   * @param resolvingEdit an edit that must be applied first to resolve conflicts between concurrent
   *     changes, or null
   */
  record Contents(String spec, byte @Nullable [] resolvingEdit) {}

  /**
   * The result of applying a change made outside of collaborative editing to a Yjs document.
   *
   * @param edit the resulting edit; null if the document already matches
   * @param state the document's state including the edit
   */
  record Change(byte @Nullable [] edit, byte[] state) {}

  /** Creates a new document from a notebook spec. */
  byte[] create(String spec) {
    return script.call(byte[].class, "weirNotebook.begin", spec);
  }

  /**
   * Checks that the bytes are a valid Yjs update.
   *
   * @throws WeirException BAD_REQUEST otherwise
   */
  void check(byte[] edit) {
    if (!script.call(Boolean.class, "weirNotebook.isValid", edit)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The edit is not a valid Yjs update.",
          "Send edits in the Yjs binary update format.");
    }
  }

  /** Returns the contents of a document after applying all its edits. */
  synchronized Contents read(NotebookDocument document) {
    cache(document);
    Contents contents = script.call(Contents.class, "weirNotebook.read", document.id());
    // With a resolving edit, the cached document contains an edit that is not stored yet.
    cached.put(document.id(), contents.resolvingEdit() == null ? document.lastEdit() : STALE);
    return contents;
  }

  /** Encodes the whole document as a single update. */
  synchronized byte[] state(NotebookDocument document) {
    cache(document);
    cached.put(document.id(), document.lastEdit());
    return script.call(byte[].class, "weirNotebook.state", document.id());
  }

  /**
   * Computes the edit that makes a document match a spec.
   *
   * @param parts the document's state and edits
   * @param spec the notebook's spec as JSON
   */
  Change change(List<byte[]> parts, String spec) {
    return script.call(Change.class, "weirNotebook.change", parts, spec);
  }

  /** Updates the script's copy and marks it stale, in case the rest of the call fails. */
  private void cache(NotebookDocument document) {
    Long last = cached.putLast(document.id(), STALE);
    if (cached.size() > CACHED_MAX) {
      script.call(Void.class, "weirNotebook.forget", cached.pollFirstEntry().getKey());
    }
    if (last != null && last >= document.stateEdit() && last <= document.lastEdit()) {
      List<byte[]> later =
          document.edits().stream()
              .filter(edit -> edit.number() > last)
              .map(NotebookEdit::content)
              .toList();
      script.call(Void.class, "weirNotebook.add", document.id(), later);
    } else {
      script.call(Void.class, "weirNotebook.hold", document.id(), document.updates());
    }
  }

  @Override
  public void close() {
    script.close();
  }
}
