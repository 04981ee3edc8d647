package dev.weir.operator.content;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Computes when the operator next polls the Warehouse for the last run of a report or notebook.
 * Polling is needed because runs cause no Kubernetes watch event.
 */
final class RunDelay {
  /**
   * The delay between a scheduled start and the poll for its result. Most runs finish within this
   * time; a later poll finds the longer ones.
   */
  private static final Duration TYPICAL_RUN = Duration.ofSeconds(5);

  /**
   * The maximum delay between polls. It limits how late the status shows long runs, and unscheduled
   * runs that a data load or a user started.
   */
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
