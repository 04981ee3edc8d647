package dev.weir.database.notebook;

import java.util.List;
import java.util.stream.Stream;

/**
 * The Yjs document in which users edit a notebook collaboratively.
 *
 * @param id the document ID, which changes if the notebook is recreated
 * @param version the notebook version that matches the document as of {@code savedEdit}
 * @param stateEdit number of the last edit included in {@code state}
 * @param lastEdit number of the latest edit
 * @param edits the edits after {@code stateEdit}, in order
 */
public record NotebookDocument(
    String id,
    long version,
    long stateEdit,
    long savedEdit,
    long lastEdit,
    byte[] state,
    List<NotebookEdit> edits) {

  /**
   * Returns the Yjs updates that make up the current document. They can be applied in any order.
   */
  public List<byte[]> updates() {
    return Stream.concat(Stream.of(state), edits.stream().map(NotebookEdit::content)).toList();
  }

  /** Returns the Yjs updates that make up the document as it was last saved. */
  public List<byte[]> savedUpdates() {
    return Stream.concat(
            Stream.of(state),
            edits.stream().filter(edit -> edit.number() <= savedEdit).map(NotebookEdit::content))
        .toList();
  }
}
