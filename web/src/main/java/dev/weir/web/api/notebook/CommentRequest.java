package dev.weir.web.api.notebook;

import org.jspecify.annotations.Nullable;

/**
 * A request to comment on a notebook cell.
 *
 * @param cell the cell name; optional in a reply
 * @param text the comment, in which {@code @ana} mentions the user ana
 * @param thread ID of the comment being replied to; null to start a thread
 */
public record CommentRequest(@Nullable String cell, String text, @Nullable String thread) {}
