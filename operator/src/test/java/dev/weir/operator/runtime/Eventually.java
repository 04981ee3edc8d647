package dev.weir.operator.runtime;

import java.time.Duration;
import java.time.Instant;

/** Retries an assertion until it passes, and fails with the assertion's own message on timeout. */
public final class Eventually {
  /** Generous, so that a slow host does not fail a test. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final long PAUSE_MILLIS = 100;

  private Eventually() {}

  /** An assertion that is retried. */
  @FunctionalInterface
  public interface Assertion {
    /** Throws if the assertion does not hold yet. */
    void check() throws Exception;
  }

  /** Returns once the assertion passes. */
  public static void holds(Assertion assertion) throws Exception {
    holds(Duration.ofMillis(PAUSE_MILLIS), assertion);
  }

  /** Like {@link #holds(Assertion)}, for an assertion that is expensive to repeat. */
  public static void holds(Duration pause, Assertion assertion) throws Exception {
    Instant end = Instant.now().plus(TIMEOUT);
    while (true) {
      try {
        assertion.check();
        return;
      } catch (InterruptedException e) {
        throw e;
      } catch (AssertionError | Exception e) {
        if (Instant.now().isAfter(end)) {
          throw e;
        }
        Thread.sleep(pause);
      }
    }
  }
}
