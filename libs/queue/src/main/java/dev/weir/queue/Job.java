package dev.weir.queue;

import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a job.
 *
 * @param id unique and sortable by time; starts with {@link #ID_PREFIX}
 * @param tenant the owning tenant
 * @param principalId the user for whom it was submitted; see {@link Ids}
 * @param kind selects the handler that runs it
 * @param subject a description for display
 * @param priority jobs with higher values start first
 * @param state the lifecycle state
 * @param attempt number of attempts started so far
 * @param attemptsMax maximum number of attempts
 * @param arguments the payload as JSON
 * @param progress the last reported progress
 * @param result the result as JSON; null until the job succeeds, or if it has no result
 * @param error the failure of the job or its last attempt; null if there is none
 * @param errorAccess the permissions with which the error was produced; null unless a worker of
 *     this version reported it
 * @param worker the current or last worker; null before the first attempt
 * @param stopping whether cancellation was requested and the worker has not ended the job yet
 * @param createdEpochMillis submission time
 * @param dueEpochMillis earliest start time
 * @param startedEpochMillis start of the last attempt; null before the first
 * @param endedEpochMillis end time; null until the state is final
 */
public record Job(
    String id,
    String tenant,
    String principalId,
    String kind,
    String subject,
    int priority,
    JobState state,
    int attempt,
    int attemptsMax,
    String arguments,
    JobProgress progress,
    @Nullable String result,
    ErrorBody.@Nullable Detail error,
    @Nullable OutputAccess errorAccess,
    @Nullable String worker,
    boolean stopping,
    long createdEpochMillis,
    long dueEpochMillis,
    @Nullable Long startedEpochMillis,
    @Nullable Long endedEpochMillis) {

  /** Distinguishes job IDs from query IDs. */
  public static final String ID_PREFIX = "job-";

  /** Returns the name of the job's user. */
  public String principal() {
    return Ids.name(principalId);
  }
}
