package dev.weir.database.notebook;

/**
 * The latest result of a cell that a user ran in the browser.
 *
 * @param tenant the notebook's tenant
 * @param slug the notebook's slug
 * @param cell name of the cell
 * @param owner ID of the user who ran the cell
 * @param endedEpochMillis when the run finished
 * @param document the cell and its result, in the format of {@link RunDocument}
 */
public record NotebookResult(
    String tenant,
    String slug,
    String cell,
    String owner,
    long endedEpochMillis,
    String document) {}
