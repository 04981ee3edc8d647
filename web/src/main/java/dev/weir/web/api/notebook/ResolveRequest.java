package dev.weir.web.api.notebook;

/**
 * A request to resolve or reopen a comment thread.
 *
 * @param resolved true to resolve the thread, false to reopen it
 */
public record ResolveRequest(boolean resolved) {}
