package dev.weir.database.notebook;

import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an automatic run of a notebook, without its results.
 *
 * @param job ID of the job that ran it
 * @param startedEpochMillis start time
 * @param endedEpochMillis end time
 * @param failure see {@link NotebookRun#failure()}
 * @param failureAccess see {@link NotebookRun#failureAccess()}
 */
public record NotebookRunOutcome(
    String job,
    long startedEpochMillis,
    long endedEpochMillis,
    @Nullable String failure,
    @Nullable OutputAccess failureAccess) {}
