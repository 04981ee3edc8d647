package dev.weir.queue;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The grace period after an outage of the job store, in which jobs with expired claims are not
 * reassigned. No worker could renew its claim during the outage, so an expired claim does not mean
 * that its worker is lost. Reassigning the job would run it twice and use up an attempt.
 * Thread-safe.
 */
public final class RecoveryGrace {
  /**
   * Length of the grace period, as a multiple of the claim lease. After an outage, a worker needs
   * up to one connect timeout plus one renewal interval to renew its claim.
   */
  private static final int LEASES = 2;

  /**
   * A call to the job store that takes longer than this counts as an outage, because the workers'
   * claim renewals were delayed too.
   */
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final long leaseNanos;
  private volatile long endNanos = System.nanoTime();

  public RecoveryGrace(QueueLimits limits) {
    this.leaseNanos = TimeUnit.MILLISECONDS.toNanos(limits.leaseMillis());
  }

  /**
   * Runs a call to the job store, and starts the grace period if the call fails or is very slow.
   */
  public <T> T observe(Supplier<T> call) {
    long start = System.nanoTime();
    try {
      T result = call.get();
      if (System.nanoTime() - start > STALL_NANOS) {
        start();
      }
      return result;
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAVAILABLE || e.code() == ErrorCode.DISK_FULL) {
        start();
      }
      throw e;
    }
  }

  private void start() {
    endNanos = System.nanoTime() + LEASES * leaseNanos;
  }

  /**
   * Returns whether the grace period has ended, so that jobs with expired claims may be reassigned.
   *
   * @param callStartNanos start time of the current call to the job store; if that call has been
   *     very slow, it is itself a sign of an outage
   */
  public boolean isOver(long callStartNanos) {
    long now = System.nanoTime();
    return now - endNanos >= 0 && now - callStartNanos <= STALL_NANOS;
  }
}
