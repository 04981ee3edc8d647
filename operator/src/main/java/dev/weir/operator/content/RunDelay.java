package dev.weir.operator.content;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Computes the delay before polling for the last run of a report or notebook, which no watch
 * reports.
 */
final class RunDelay {
  /** Most runs finish within this time; a later poll picks up longer ones. */
  private static final Duration TYPICAL_RUN = Duration.ofSeconds(5);

  /** Bounds the delay for long runs and for runs that a load or a user starts. */
  private static final Duration MAX = Duration.ofSeconds(30);

  private RunDelay() {}

  /**
   * @param nextRunTime the next run time from the status; null if there is no schedule
   */
  static Duration after(@Nullable String nextRunTime, Instant now) {
    if (nextRunTime == null) {
      return MAX;
    }
    Duration ended = Duration.between(now, Instant.parse(nextRunTime)).plus(TYPICAL_RUN);
    if (ended.compareTo(TYPICAL_RUN) < 0) {
      return TYPICAL_RUN;
    }
    return ended.compareTo(MAX) > 0 ? MAX : ended;
  }
}
