package dev.weir.e2e.cluster.process;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition by polling. */
public final class Poller {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private Poller() {}

  /** Waits up to one minute for the condition to hold. */
  public static void until(String description, BooleanSupplier condition) {
    until(description, DEFAULT_TIMEOUT, condition);
  }

  /**
   * Waits until the condition holds.
   *
   * @param description the awaited event, for the error message "timed out … waiting for
   *     DESCRIPTION"
   * @throws WeirException {@code DEADLINE_EXCEEDED} on timeout
   */
  public static void until(String description, Duration timeout, BooleanSupplier condition) {
    long end = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new WeirException(
            ErrorCode.DEADLINE_EXCEEDED,
            "timed out after %d s waiting for %s".formatted(timeout.toSeconds(), description),
            "Check the cluster's logs. On a very busy host, trying again may be enough.");
      }
      pause();
    }
  }

  private static void pause() {
    try {
      Thread.sleep(POLL_INTERVAL);
    } catch (InterruptedException e) {
      throw WeirException.interrupted("interrupted while waiting", e);
    }
  }
}
