package dev.weir.engine.stream.lease;

import dev.weir.contracts.task.PeriodicTask;
import java.time.Duration;
import java.util.Set;

/**
 * Lists the names of one {@link LeasedWork}. It has a thread of its own, so that a slow call delays
 * no lease renewal. Thread-safe.
 */
final class WorkPoller {
  /** Limits the effect of a change that {@link LeasedWork#isAffectedBy} overlooks. */
  private static final Duration FALLBACK_INTERVAL = Duration.ofMinutes(1);

  private final String kind;
  private final LeasedWork work;
  private final PeriodicTask task;
  private volatile Set<String> names = Set.of();

  /**
   * @param onChange runs after the names have changed
   */
  WorkPoller(String kind, LeasedWork work, Duration interval, Runnable onChange) {
    this.kind = kind;
    this.work = work;
    this.task =
        PeriodicTask.paced(
                kind + "-poll",
                interval,
                () -> {
                  poll(onChange);
                  return work.needsPolling() ? interval : FALLBACK_INTERVAL;
                })
            .onVirtualThread();
  }

  void start() {
    task.startNow();
  }

  private void poll(Runnable onChange) {
    Set<String> before = names;
    names = Set.copyOf(work.names());
    if (!names.equals(before)) {
      onChange.run();
    }
  }

  LeasedWork work() {
    return work;
  }

  Set<String> names() {
    return names;
  }

  String leaseOf(String name) {
    return kind + "/" + name;
  }

  void wake() {
    task.wake();
  }

  void stop() {
    task.close();
  }
}
