package dev.weir.database.notebook;

/**
 * A notebook whose document has edits that are not saved yet.
 *
 * @param lastEdit number of the document's latest edit
 * @param editor ID of the user who made that edit
 */
public record UnsavedNotebook(String tenant, String slug, long lastEdit, String editor) {}
