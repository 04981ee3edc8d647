package dev.weir.database;

import org.jspecify.annotations.Nullable;

/**
 * What somebody said about a cell of a notebook.
 *
 * @param tenant of the notebook
 * @param slug of the notebook
 * @param id unique in the notebook
 * @param thread id of the comment that began it, which may be this one
 * @param cell its name
 * @param author the id of the user
 * @param writtenEpochMillis when it was written
 * @param resolvedBy who found the thread settled, on its first comment; null while it is open
 * @param text as it was written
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

  /** Whether it began its thread. */
  public boolean isFirst() {
    return id.equals(thread);
  }
}
