package dev.weir.queue;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.query.OutputAccess;
import org.jspecify.annotations.Nullable;

/** The outcome with which a worker ends a job attempt. */
public sealed interface JobEnd {

  /**
   * The job succeeded.
   *
   * @param result the result as JSON; may be null
   */
  record Succeeded(@Nullable String result) implements JobEnd {}

  /**
   * The attempt failed.
   *
   * @param error the failure
   * @param retryable whether a retry may succeed; the job is then retried later if attempts remain
   * @param access the permissions with which the error was produced
   */
  record Failed(ErrorBody.Detail error, boolean retryable, OutputAccess access) implements JobEnd {
    /** Creates a failure whose message contains no table data. */
    public Failed(ErrorBody.Detail error, boolean again) {
      this(error, again, OutputAccess.PUBLIC);
    }
  }

  /**
   * The attempt failed, but does not count toward the job's attempt limit, because the job's
   * handler has its own retry policy.
   *
   * @param error shown while the job waits
   * @param delayMillis delay until the job resumes from its checkpoint
   * @param access the permissions with which the error was produced
   */
  record Deferred(ErrorBody.Detail error, long delayMillis, OutputAccess access) implements JobEnd {
    /** Creates a deferral whose message contains no table data. */
    public Deferred(ErrorBody.Detail error, long delayMillis) {
      this(error, delayMillis, OutputAccess.PUBLIC);
    }
  }

  /** The worker stopped the job because cancellation was requested. */
  record Cancelled() implements JobEnd {}

  /**
   * The worker is shutting down. Another worker restarts the job immediately, and this attempt does
   * not count.
   */
  record Released() implements JobEnd {}
}
