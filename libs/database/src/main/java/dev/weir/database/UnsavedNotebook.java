package dev.weir.database;

/**
 * A notebook whose document has edits that the stored notebook lacks.
 *
 * @param lastEdit of its document
 * @param editor the id of the user who made that edit
 */
public record UnsavedNotebook(String tenant, String slug, long lastEdit, String editor) {}
