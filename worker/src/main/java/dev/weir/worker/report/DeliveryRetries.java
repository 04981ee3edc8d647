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
 * and retries span at least an hour, which outlasts greylisting (commonly 5 minutes). Pure
 * functions.
 */
final class DeliveryRetries {
  private static final Duration DELAY_MIN = Duration.ofSeconds(5);
  private static final Duration DELAY_MAX = Duration.ofMinutes(15);
  private static final Duration WINDOW = Duration.ofHours(1);

  /**
   * The longest Retry-After delay that is honored. If the receiving service requests a longer
   * delay, the delivery is not retried.
   */
  private static final Duration RETRY_AFTER_MAX = Duration.ofHours(6);

  private DeliveryRetries() {}

  /**
   * Carries the delay from a Retry-After response header. It is attached as the cause of the
   * delivery failure.
   */
  static final class RetryAfter extends Exception {
    private static final long serialVersionUID = 1L;

    private final Duration delay;

    RetryAfter(Duration delay) {
      super("Retry-After: " + delay.toSeconds());
      this.delay = delay;
    }
  }

  /**
   * Decides whether and when to retry the run.
   *
   * @param summary the error to show on the job
   * @param temporary the temporary delivery failures
   * @param began start time of the first attempt
   */
  static RetryDecision decide(
      WeirException summary, List<WeirException> temporary, Instant began, Instant now) {
    Optional<Duration> delay = findDelay(Duration.between(began, now), requested(temporary));
    if (delay.isEmpty()) {
      return RetryDecision.never(
          new WeirException(
              summary.code(),
              summary.getMessage() + " Delivery will not be retried.",
              "Check the mail server, webhook or bucket that failed, then send the report again.",
              summary));
    }
    Instant next = now.plus(delay.get()).truncatedTo(ChronoUnit.SECONDS);
    return RetryDecision.after(
        delay.get(),
        new WeirException(
            summary.code(),
            summary.getMessage() + " The next attempt is at " + next + ".",
            "No action is required. Delivery to the remaining recipients is retried for"
                + " an hour.",
            summary));
  }

  /** Returns the longest Retry-After among the failures, or zero if there is none. */
  static Duration requested(List<WeirException> failures) {
    return failures.stream()
        .map(
            failure -> failure.getCause() instanceof RetryAfter after ? after.delay : Duration.ZERO)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /** Returns the delay until the next attempt, or empty to give up. */
  static Optional<Duration> findDelay(Duration elapsed, Duration requested) {
    if (elapsed.compareTo(WINDOW) >= 0 || requested.compareTo(RETRY_AFTER_MAX) > 0) {
      return Optional.empty();
    }
    long backoff =
        Math.clamp(elapsed.plus(DELAY_MIN).toMillis(), DELAY_MIN.toMillis(), DELAY_MAX.toMillis());
    return Optional.of(Duration.ofMillis(Math.max(backoff, requested.toMillis())));
  }
}
