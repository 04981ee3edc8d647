package dev.weir.web.api.notebook;

import org.jspecify.annotations.Nullable;

/**
 * An entry in the notebook list.
 *
 * @param slug identifier used in URLs
 * @param cells number of cells
 * @param favourite whether the caller starred the notebook
 * @param ready whether the notebook was accepted
 * @param message description of the problem; null if ready
 * @param owner the user who created the notebook
 */
public record NotebookSummary(
    String slug,
    String title,
    int cells,
    boolean favourite,
    long updatedEpochMillis,
    boolean ready,
    @Nullable String message,
    String owner) {}
