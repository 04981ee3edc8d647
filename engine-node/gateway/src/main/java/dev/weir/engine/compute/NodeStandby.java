package dev.weir.engine.compute;

import dev.weir.contracts.task.PeriodicTask;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases a compute node's memory once it has been idle for a while. The node keeps accepting
 * tasks, so leaving standby needs no step of its own. Thread-safe.
 */
final class NodeStandby implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeStandby.class);

  /** The delay while background work, such as loading the hot tier, prevents the release. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final NodeTasks tasks;
  private final BooleanSupplier releaseCaches;
  private final @Nullable PeriodicTask timer;

  /** The end of the last task before the latest release; null if there was no release. */
  private volatile @Nullable Long releasedForNanos;

  /**
   * @param after the idle time before a release; null for never
   * @param releaseCaches empties the caches in memory, or returns false if they are in use
   */
  NodeStandby(@Nullable Duration after, NodeTasks tasks, BooleanSupplier releaseCaches) {
    this.tasks = tasks;
    this.releaseCaches = releaseCaches;
    this.timer = after == null ? null : PeriodicTask.paced("standby", after, () -> check(after));
  }

  NodeStandby start() {
    if (timer != null) {
      timer.start();
    }
    return this;
  }

  /** Returns whether the node has released its memory and has had no task since. */
  boolean isActive() {
    Long released = releasedForNanos;
    return released != null && isIdleSince(released);
  }

  private boolean isIdleSince(long nanos) {
    return tasks.running() == 0 && tasks.lastEndNanos() == nanos;
  }

  /** Releases the memory if that is due, and returns the earliest time at which it next can be. */
  private Duration check(Duration after) {
    if (tasks.running() > 0 || isActive()) {
      return after;
    }
    long since = tasks.lastEndNanos();
    Duration left = after.minusNanos(System.nanoTime() - since);
    if (left.isPositive()) {
      return left;
    }
    if (!releaseCaches.getAsBoolean()) {
      return RETRY_INTERVAL;
    }
    ProcessMemory.trim(() -> isIdleSince(since));
    releasedForNanos = since;
    LOG.info("released the memory of the idle node: idle={}", after);
    return after;
  }

  @Override
  public void close() {
    if (timer != null) {
      timer.closeAndWait();
    }
  }
}
