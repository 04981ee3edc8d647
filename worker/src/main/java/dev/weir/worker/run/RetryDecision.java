package dev.weir.worker.run;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.queue.JobEnd;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An exception that a job handler throws to fail an attempt and decide itself whether and when the
 * job is retried, overriding the queue's retry policy.
 */
public final class RetryDecision extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final WeirException failure;
  private final @Nullable Duration delay;

  private RetryDecision(WeirException failure, @Nullable Duration delay) {
    super(failure.getMessage(), failure);
    this.failure = failure;
    this.delay = delay;
  }

  /**
   * Reruns the job after a delay without consuming an attempt. The attempt limit does not end such
   * retries, so the handler must eventually give up.
   */
  public static RetryDecision after(Duration delay, WeirException failure) {
    return new RetryDecision(failure, delay);
  }

  /** Fails the job, even if the error is transient and attempts remain. */
  public static RetryDecision never(WeirException failure) {
    return new RetryDecision(failure, null);
  }

  /** Returns the error to show on the job. */
  public WeirException failure() {
    return failure;
  }

  /** Returns whether the job will run again. */
  public boolean isRetried() {
    return delay != null;
  }

  JobEnd toEnd(OutputAccess access) {
    ErrorBody.Detail error = ErrorBody.of(failure, null).error();
    return delay == null
        ? new JobEnd.Failed(error, false, access)
        : new JobEnd.Deferred(error, delay.toMillis(), access);
  }
}
