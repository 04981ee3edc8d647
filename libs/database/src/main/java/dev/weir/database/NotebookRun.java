package dev.weir.database;

import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/**
 * The last run of a notebook by itself.
 *
 * @param tenant of the notebook
 * @param slug of the notebook
 * @param job that did it
 * @param owner the id of the user as whom it ran
 * @param succeeded every cell did
 * @param startedEpochMillis when it began
 * @param endedEpochMillis when it ended
 * @param failure of the first cell that failed, cut to {@link #FAILURE_MAX} characters; null when
 *     none did
 * @param failureAccess the permissions behind {@code failure}; null if unknown
 * @param document the cells with their results, JSON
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

  /** What is kept of a failure. */
  public static final int FAILURE_MAX = 2_000;
}
