package dev.weir.contracts.task;

import java.time.Duration;

/**
 * The backoff between restarts of work that never completes, such as reading a stream. Unlike the
 * backoff of a retry policy, it can be reset when the work makes progress. Not thread-safe.
 */
public final class DoublingDelay {
  private final Duration min;
  private final Duration max;
  private Duration current;

  public DoublingDelay(Duration min, Duration max) {
    this.min = min;
    this.max = max;
    this.current = min;
  }

  public Duration current() {
    return current;
  }

  public void increase() {
    current = Duration.ofNanos(Math.min(max.toNanos(), 2 * current.toNanos()));
  }

  public void reset() {
    current = min;
  }
}
