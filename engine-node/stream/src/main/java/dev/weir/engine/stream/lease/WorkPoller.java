package dev.weir.engine.stream.lease;

import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the names of one {@link LeasedWork}. It has a thread of its own, so that a slow poll delays
 * no lease renewal. Thread-safe.
 */
final class WorkPoller {
  private static final Logger LOG = LoggerFactory.getLogger(WorkPoller.class);

  private final String kind;
  private final LeasedWork work;
  private final Semaphore wakeups = new Semaphore(0);
  private final Thread thread;
  private volatile Set<String> names = Set.of();
  private volatile boolean stopped;
  private boolean failing;

  /**
   * @param onChange runs after the names have changed
   */
  WorkPoller(String kind, LeasedWork work, Duration interval, Runnable onChange) {
    this.kind = kind;
    this.work = work;
    this.thread = Thread.ofVirtual().name(kind + "-poll").unstarted(() -> run(interval, onChange));
  }

  void start() {
    thread.start();
  }

  private void run(Duration interval, Runnable onChange) {
    while (!stopped) {
      Set<String> before = names;
      poll();
      if (!names.equals(before)) {
        onChange.run();
      }
      try {
        boolean unused = wakeups.tryAcquire(interval.toNanos(), TimeUnit.NANOSECONDS);
        wakeups.drainPermits();
      } catch (InterruptedException stopping) {
        return;
      }
    }
  }

  private void poll() {
    try {
      names = Set.copyOf(work.names());
      failing = false;
    } catch (RuntimeException | Error e) {
      if (!failing && !stopped) {
        if (e instanceof WeirException) {
          LOG.info("cannot list tasks, will retry: kind={} reason={}", kind, e.getMessage());
        } else {
          LOG.warn("cannot list tasks, will retry: kind={}", kind, e);
        }
      }
      failing = true;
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
    wakeups.release();
  }

  void stop() {
    stopped = true;
    thread.interrupt();
  }
}
