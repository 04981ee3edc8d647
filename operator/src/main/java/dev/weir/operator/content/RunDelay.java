package dev.weir.operator.content;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Computes when the operator next reads the status of a scheduled report or notebook, whose next
 * run time changes even if no run ends.
 */
final class RunDelay {
  /**
   * The delay between a scheduled start and the poll for its result. Most runs finish within this
   * time; {@link DriftEvents} reports the longer ones.
   */
  private static final Duration TYPICAL_RUN = Duration.ofSeconds(5);

  /** A later run is left to the periodic resync, which a longer delay would postpone. */
  private static final Duration MAX = Duration.ofMinutes(10);

  private RunDelay() {}

  /**
   * @param nextRunTime the next run time from the status; null if there is no schedule
   * @return null if no run is due soon
   */
  static @Nullable Duration after(@Nullable String nextRunTime, Instant now) {
    if (nextRunTime == null) {
      return null;
    }
    Duration ended = Duration.between(now, Instant.parse(nextRunTime)).plus(TYPICAL_RUN);
    if (ended.compareTo(TYPICAL_RUN) < 0) {
      return TYPICAL_RUN;
    }
    return ended.compareTo(MAX) > 0 ? null : ended;
  }
}
