package dev.weir.database.notebook;

import org.jspecify.annotations.Nullable;

/**
 * A comment on a notebook cell.
 *
 * @param tenant the notebook's tenant
 * @param slug the notebook's slug
 * @param id unique within the notebook
 * @param thread ID of the thread's first comment, which may be this comment
 * @param cell name of the cell
 * @param author ID of the user who wrote the comment
 * @param writtenEpochMillis creation time
 * @param resolvedBy the user who resolved the thread, set on its first comment; null while the
 *     thread is open
 * @param text the comment text
 */
public record NotebookComment(
    String tenant,
    String slug,
    String id,
    String thread,
    String cell,
    String author,
    long writtenEpochMillis,
    @Nullable String resolvedBy,
    String text) {

  /** Returns whether this comment started its thread. */
  public boolean isFirst() {
    return id.equals(thread);
  }
}
