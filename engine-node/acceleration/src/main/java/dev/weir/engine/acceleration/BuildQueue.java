package dev.weir.engine.acceleration;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds derived files in the background, one at a time. Thread-safe. */
public final class BuildQueue {
  private static final Logger LOG = LoggerFactory.getLogger(BuildQueue.class);
  private static final int WAITING_MAX = 32;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private final String name;
  private final ScheduledExecutorService thread;
  private final Set<Object> pending = new HashSet<>();

  public BuildQueue(String name) {
    this.name = name;
    this.thread =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name(name).factory());
  }

  /** Schedules a build, unless the queue is full or stopped, or has a build with the same key. */
  public synchronized void submit(Object key, Runnable build) {
    if (isStopped() || pending.size() >= WAITING_MAX || !pending.add(key)) {
      return;
    }
    thread.execute(
        () -> {
          try {
            build.run();
          } finally {
            finish(key);
          }
        });
  }

  private synchronized void finish(Object key) {
    pending.remove(key);
  }

  /** Returns whether a build with the key is waiting or running. */
  public synchronized boolean contains(Object key) {
    return pending.contains(key);
  }

  public synchronized int size() {
    return pending.size();
  }

  /** Returns the thread of the builds, for other work that must not overlap them. */
  public ScheduledExecutorService thread() {
    return thread;
  }

  public boolean isStopped() {
    return thread.isShutdown();
  }

  /** Drops the waiting builds, interrupts the running build, and returns whether it has ended. */
  public boolean stop() {
    synchronized (this) {
      thread.shutdownNow();
    }
    try {
      if (thread.awaitTermination(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        return true;
      }
      LOG.warn("timed out waiting for a background build to stop: queue={}", name);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }
}
