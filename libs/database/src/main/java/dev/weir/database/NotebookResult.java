package dev.weir.database;

/**
 * The last result of one cell that somebody ran in the browser.
 *
 * @param tenant of the notebook
 * @param slug of the notebook
 * @param cell its name
 * @param owner the id of the user who ran it
 * @param endedEpochMillis when it ended
 * @param document the cell with its result, as {@link RunDocument} writes it
 */
public record NotebookResult(
    String tenant,
    String slug,
    String cell,
    String owner,
    long endedEpochMillis,
    String document) {}
