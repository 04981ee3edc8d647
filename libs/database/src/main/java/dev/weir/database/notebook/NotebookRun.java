package dev.weir.database.notebook;

import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/**
 * The latest automatic run of a notebook.
 *
 * @param tenant the notebook's tenant
 * @param slug the notebook's slug
 * @param job ID of the job that ran it
 * @param owner ID of the user it ran as
 * @param succeeded whether every cell succeeded
 * @param startedEpochMillis start time
 * @param endedEpochMillis end time
 * @param failure error of the first failed cell, truncated to {@link #FAILURE_MAX} characters; null
 *     if no cell failed
 * @param failureAccess the permissions with which {@code failure} was produced; null if unknown
 * @param document the cells and their results, as JSON
 */
public record NotebookRun(
    String tenant,
    String slug,
    String job,
    String owner,
    boolean succeeded,
    long startedEpochMillis,
    long endedEpochMillis,
    @Nullable String failure,
    @Nullable OutputAccess failureAccess,
    String document) {

  /** Maximum stored length of a failure message. */
  public static final int FAILURE_MAX = 2_000;
}
