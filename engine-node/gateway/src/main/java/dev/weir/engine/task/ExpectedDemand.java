package dev.weir.engine.task;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The periods in which a cluster counts as busy because a query is expected. Any number of
 * expectations count as one query, so they start no more nodes than the cluster's minimum.
 * Thread-safe.
 */
public final class ExpectedDemand {
  /** Later expectations are ignored, which bounds the number of periods. */
  private static final Duration DELAY_MAX = Duration.ofMinutes(2);

  /** How long after its expected time a query may arrive; a job first waits for a worker. */
  private static final long GRACE_SECONDS = 10;

  private final LongSupplier nanos;

  /** The end of each period that is not over by its start, both in seconds of the clock. */
  private final NavigableMap<Long, Long> periods = new TreeMap<>();

  private long lastEnd = Long.MIN_VALUE;

  /**
   * @param nanos a monotonic clock
   */
  public ExpectedDemand(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /**
   * Adds the period around a query.
   *
   * @param delay the time until the query
   * @param startup the time that a node takes to start
   */
  public synchronized void add(Duration delay, Duration startup) {
    if (delay.compareTo(DELAY_MAX) <= 0) {
      long now = removeEnded();
      long due = now + Math.max(0, delay.toSeconds());
      periods.merge(due - startup.toSeconds(), due + GRACE_SECONDS, Math::max);
    }
  }

  /** Returns the time since the last period: zero during a period, and empty before the first. */
  public synchronized Optional<Duration> idle() {
    long now = removeEnded();
    if (periods.floorKey(now) != null) {
      return Optional.of(Duration.ZERO);
    }
    return lastEnd == Long.MIN_VALUE
        ? Optional.empty()
        : Optional.of(Duration.ofSeconds(now - lastEnd));
  }

  /** Returns the current second. */
  private long removeEnded() {
    long now = Duration.ofNanos(nanos.getAsLong()).toSeconds();
    for (long end : periods.values()) {
      lastEnd = end < now ? Math.max(lastEnd, end) : lastEnd;
    }
    periods.values().removeIf(end -> end < now);
    return now;
  }
}
