package dev.weir.worker.report;

import dev.weir.contracts.error.WeirException;
import dev.weir.worker.run.RetryDecision;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The retry policy for deliveries that fail temporarily. The delay doubles from 5 s to 15 minutes,
 * and retries span at least an hour, which outlasts greylisting (commonly 5 minutes). Pure.
 */
final class DeliveryRetries {
  private static final Duration DELAY_MIN = Duration.ofSeconds(5);
  private static final Duration DELAY_MAX = Duration.ofMinutes(15);
  private static final Duration WINDOW = Duration.ofHours(1);

  /** A service that asks for a longer pause gets no further attempt. */
  private static final Duration RETRY_AFTER_MAX = Duration.ofHours(6);

  private DeliveryRetries() {}

  /** The cause of a failure whose service has said how long to wait. */
  static final class RetryAfter extends Exception {
    private static final long serialVersionUID = 1L;

    private final Duration delay;

    RetryAfter(Duration delay) {
      super("Retry-After: " + delay.toSeconds());
      this.delay = delay;
    }
  }

  /**
   * Decides whether and when the run continues.
   *
   * @param summary the error that the job shows
   * @param temporary the deliveries' temporary failures
   * @param began when the first attempt began
   */
  static RetryDecision decide(
      WeirException summary, List<WeirException> temporary, Instant began, Instant now) {
    Optional<Duration> delay = findDelay(Duration.between(began, now), requested(temporary));
    if (delay.isEmpty()) {
      return RetryDecision.never(
          new WeirException(
              summary.code(),
              summary.getMessage() + " Delivery was given up.",
              "Check the recipient's server, then send the report again.",
              summary));
    }
    Instant next = now.plus(delay.get()).truncatedTo(ChronoUnit.SECONDS);
    return RetryDecision.after(
        delay.get(),
        new WeirException(
            summary.code(),
            summary.getMessage() + " The next attempt is at " + next + ".",
            "Wait: delivery is retried for an hour, to the remaining recipients only.",
            summary));
  }

  /** The longest Retry-After among the failures; zero if there is none. */
  static Duration requested(List<WeirException> failures) {
    return failures.stream()
        .map(
            failure -> failure.getCause() instanceof RetryAfter after ? after.delay : Duration.ZERO)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** The time until the next attempt; empty if there is none. */
  static Optional<Duration> findDelay(Duration elapsed, Duration requested) {
    if (elapsed.compareTo(WINDOW) >= 0 || requested.compareTo(RETRY_AFTER_MAX) > 0) {
      return Optional.empty();
    }
    long backoff =
        Math.clamp(elapsed.plus(DELAY_MIN).toMillis(), DELAY_MIN.toMillis(), DELAY_MAX.toMillis());
    return Optional.of(Duration.ofMillis(Math.max(backoff, requested.toMillis())));
  }
}
