package dev.weir.queue;

import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The limits and timing of a job queue.
 *
 * @param leaseMillis how long a claim lasts without renewal; locks last longer
 * @param retryMillis backoff before the second attempt of a failed job; doubled for each further
 *     attempt
 * @param retryMillisMax maximum backoff
 * @param waitingMax maximum number of queued jobs per tenant
 * @param waitingOfPrincipalMax maximum number of queued jobs per principal
 * @param retentionMillis how long a finished job is retained
 * @param retainedMax maximum number of finished jobs retained per tenant
 */
public record QueueLimits(
    long leaseMillis,
    long retryMillis,
    long retryMillisMax,
    int waitingMax,
    int waitingOfPrincipalMax,
    long retentionMillis,
    int retainedMax) {

  /** Returns the default limits. */
  public static QueueLimits standard() {
    return new QueueLimits(4_000, 5_000, 600_000, 10_000, 1_000, 7L * 24 * 60 * 60 * 1000, 20_000);
  }

  /**
   * Checks that the queue can accept another job.
   *
   * @param waiting the tenant's number of queued jobs
   * @param waitingOfPrincipal the principal's number of queued jobs
   * @throws WeirException QUEUE_FULL
   */
  public void requireCapacity(String principal, long waiting, long waitingOfPrincipal) {
    boolean full = waiting >= waitingMax;
    if (full || waitingOfPrincipal >= waitingOfPrincipalMax) {
      throw new WeirException(
          ErrorCode.QUEUE_FULL,
          full
              ? waitingMax + " jobs are already queued, which is the limit."
              : waitingOfPrincipalMax
                  + " jobs of "
                  + Ids.name(principal)
                  + " are already queued, which is the limit per user.",
          "Try again when some jobs have finished, or cancel unneeded jobs; ./weir jobs"
              + " ls lists them.");
    }
  }

  /**
   * Returns the exponential backoff after a failed attempt. Half of it is random jitter, so that
   * jobs that failed together are not retried together.
   */
  public long backoffMillis(int attempt) {
    long doubled = retryMillis << Math.min(20, attempt - 1);
    long most = Math.min(retryMillisMax, doubled);
    return most / 2 + ThreadLocalRandom.current().nextLong(most / 2 + 1);
  }
}
