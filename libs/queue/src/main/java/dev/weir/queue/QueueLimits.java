package dev.weir.queue;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Ids;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Limits and times of a queue.
 *
 * @param leaseMillis how long a claim holds without being renewed; a lock holds longer
 * @param retryMillis until the second attempt at a job that failed; doubled for each further one
 * @param retryMillisMax the longest such time
 * @param waitingMax jobs of a tenant that may wait
 * @param waitingOfPrincipalMax jobs of one principal that may wait
 * @param keptMillis how long a job is kept after its end
 * @param keptMax ended jobs of a tenant that are kept
 */
public record QueueLimits(
    long leaseMillis,
    long retryMillis,
    long retryMillisMax,
    int waitingMax,
    int waitingOfPrincipalMax,
    long keptMillis,
    int keptMax) {

  /** What holds when nothing else is said. */
  public static QueueLimits standard() {
    return new QueueLimits(4_000, 5_000, 600_000, 10_000, 1_000, 7L * 24 * 60 * 60 * 1000, 20_000);
  }

  /**
   * Refuses one more job.
   *
   * @param waiting jobs of the tenant
   * @param waitingOfPrincipal of them, those of this principal
   * @throws WeirException QUEUE_FULL
   */
  public void requireRoom(String principal, long waiting, long waitingOfPrincipal) {
    boolean full = waiting >= waitingMax;
    if (full || waitingOfPrincipal >= waitingOfPrincipalMax) {
      throw new WeirException(
          ErrorCode.QUEUE_FULL,
          full
              ? waitingMax + " jobs wait already."
              : waitingOfPrincipalMax + " jobs of " + Ids.name(principal) + " wait already.",
          "Try again when some are done, or cancel those that nobody needs: ./weir jobs ls shows"
              + " them.");
    }
  }

  /**
   * How long a job waits after an attempt that failed. Half of it by chance, so that those that
   * failed together do not come back together.
   */
  public long backoffMillis(int attempt) {
    long doubled = retryMillis << Math.min(20, attempt - 1);
    long most = Math.min(retryMillisMax, doubled);
    return most / 2 + ThreadLocalRandom.current().nextLong(most / 2 + 1);
  }
}
