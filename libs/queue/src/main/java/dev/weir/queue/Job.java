package dev.weir.queue;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.query.Ids;
import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/**
 * A job as it is at one moment.
 *
 * @param id unique, sortable by time; begins with {@link #ID_PREFIX}
 * @param tenant whose it is
 * @param principalId the user for whom it was submitted; see {@link Ids}
 * @param kind tells which worker can do it
 * @param subject what it is about, for people
 * @param priority higher ones start first
 * @param state where it is
 * @param attempt how often it has been begun
 * @param attemptsMax how often it may be
 * @param arguments JSON
 * @param progress how far it is
 * @param result JSON; null before it has succeeded, and when it has none
 * @param error why it failed, or the last attempt did; null when none has
 * @param errorAccess the permissions behind the error; null if no worker of this version reported
 *     it
 * @param worker that does it, or did it last; null before the first attempt
 * @param stopping somebody wants it cancelled, and the worker has not ended it yet
 * @param createdEpochMillis when it was asked for
 * @param dueEpochMillis it starts no earlier
 * @param startedEpochMillis when the last attempt began; null before the first
 * @param endedEpochMillis null until its state is final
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

  /** Tells the ids of jobs from those of queries. */
  public static final String ID_PREFIX = "job-";

  /** The name of its user. */
  public String principal() {
    return Ids.name(principalId);
  }
}
