package dev.weir.contracts.testing;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition that depends on a server. */
public final class TestingWait {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration INTERVAL = Duration.ofMillis(25);

  private TestingWait() {}

  /** Waits until the condition holds. An UNAVAILABLE error counts as false. */
  public static void until(String description, BooleanSupplier condition) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    WeirException last = null;
    while (System.nanoTime() - deadline < 0) {
      try {
        if (condition.getAsBoolean()) {
          return;
        }
      } catch (WeirException e) {
        if (e.code() != ErrorCode.UNAVAILABLE) {
          throw e;
        }
        last = e;
      }
      LockSupport.parkNanos(INTERVAL.toNanos());
    }
    throw new AssertionError("timed out until " + description, last);
  }
}
