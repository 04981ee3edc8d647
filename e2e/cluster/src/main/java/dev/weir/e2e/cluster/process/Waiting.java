package dev.weir.e2e.cluster.process;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition by polling. */
public final class Waiting {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(50);

  private Waiting() {}

  /** Waits for up to a minute. */
  public static void until(String what, BooleanSupplier condition) {
    until(what, LIMIT, condition);
  }

  /**
   * Waits until the condition holds.
   *
   * @param what completes "timed out … waiting for" in the error message
   * @throws WeirException {@code DEADLINE_EXCEEDED} on timeout
   */
  public static void until(String what, Duration limit, BooleanSupplier condition) {
    long end = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new WeirException(
            ErrorCode.DEADLINE_EXCEEDED,
            "timed out after %d s waiting for %s".formatted(limit.toSeconds(), what),
            "Check the cluster's logs. On a very busy host, trying again may be enough.");
      }
      pause();
    }
  }

  private static void pause() {
    try {
      Thread.sleep(PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.CANCELLED, "interrupted while waiting", null, e);
    }
  }
}
