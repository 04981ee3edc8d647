package dev.weir.web.api.notebook;

import org.jspecify.annotations.Nullable;

/**
 * A comment on a notebook cell.
 *
 * @param id identifier used in URLs
 * @param thread ID of the thread's first comment, which may be this comment
 * @param cell the cell name
 * @param text the raw text, in which {@code @ana} mentions the user ana
 * @param resolvedBy the user who resolved the thread, set on its first comment; null while the
 *     thread is open
 * @param deletable whether the caller may delete the comment
 */
public record CommentResponse(
    String id,
    String thread,
    String cell,
    String author,
    String text,
    long writtenEpochMillis,
    @Nullable String resolvedBy,
    boolean deletable) {}
