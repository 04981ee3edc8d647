package dev.weir.queue;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The period after an outage of the job store in which expired claims are left alone. No worker
 * could renew its claim during the outage, so an expired claim does not mean that its worker is
 * lost; taking it over would run the job twice and use up an attempt. Thread-safe.
 */
public final class RecoveryGrace {
  /** Other workers need up to a connect timeout and a renewal interval to catch up. */
  private static final int LEASES = 2;

  /** A call that takes longer counts as an outage: renewals have stalled as well. */
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final long leaseNanos;
  private volatile long endNanos = System.nanoTime();

  public RecoveryGrace(QueueLimits limits) {
    this.leaseNanos = TimeUnit.MILLISECONDS.toNanos(limits.leaseMillis());
  }

  /** Runs a call to the job store; a failure or a stall starts the period. */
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
   * Returns whether an expired claim may be taken over now.
   *
   * @param callStartNanos start time of the current call, which may be the first to notice a stall
   */
  public boolean isOver(long callStartNanos) {
    long now = System.nanoTime();
    return now - endNanos >= 0 && now - callStartNanos <= STALL_NANOS;
  }
}
