package dev.weir.database;

/**
 * A change of a notebook's document, as Yjs writes it.
 *
 * @param number counted by document from 1 on, without gaps
 * @param content not to be changed
 */
public record NotebookEdit(long number, byte[] content) {}
