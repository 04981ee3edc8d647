package dev.weir.database.notebook;

/**
 * One Yjs update to a notebook's document.
 *
 * @param number sequence number within the document, starting at 1 and without gaps
 * @param content the encoded update; must not be modified
 */
public record NotebookEdit(long number, byte[] content) {}
