package dev.weir.web.api.notebook;

import org.jspecify.annotations.Nullable;

/**
 * The outcome of a scheduled or triggered run of a notebook.
 *
 * @param job ID of the job that ran the notebook
 * @param failure the error of the first failed cell; null if every cell succeeded
 */
public record NotebookRunSummary(
    String job, long startedEpochMillis, long endedEpochMillis, @Nullable String failure) {}
