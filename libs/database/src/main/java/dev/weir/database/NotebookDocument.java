package dev.weir.database;

import java.util.List;
import java.util.stream.Stream;

/**
 * The document in which people write a notebook together.
 *
 * @param id another one after the notebook was made anew
 * @param version of the notebook, which says what the document did after {@code savedEdit}
 * @param stateEdit the last edit that is in {@code state}
 * @param lastEdit the last of all edits
 * @param edits those after {@code stateEdit}, in their order
 */
public record NotebookDocument(
    String id,
    long version,
    long stateEdit,
    long savedEdit,
    long lastEdit,
    byte[] state,
    List<NotebookEdit> edits) {

  /** All that a reader needs, in any order. */
  public List<byte[]> parts() {
    return Stream.concat(Stream.of(state), edits.stream().map(NotebookEdit::content)).toList();
  }

  /** The same as the stored notebook has it. */
  public List<byte[]> savedParts() {
    return Stream.concat(
            Stream.of(state),
            edits.stream().filter(edit -> edit.number() <= savedEdit).map(NotebookEdit::content))
        .toList();
  }
}
