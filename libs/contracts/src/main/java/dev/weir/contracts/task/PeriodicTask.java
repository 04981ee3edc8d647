package dev.weir.contracts.task;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Background work that repeats with a delay between runs, by default on a daemon thread of its own.
 * Unlike a task of a {@link ScheduledExecutorService}, it continues after an exception, which
 * {@link TaskHealth} logs and counts. Scheduled runs never overlap. Thread-safe once started.
 */
public final class PeriodicTask implements AutoCloseable {
  /** The delay with which a {@link #paced} task ends itself. */
  public static final Duration DONE = ChronoUnit.FOREVER.getDuration();

  private final String name;
  private final Supplier<Duration> interval;
  private final Callable<Duration> work;
  private final Semaphore wakeups = new Semaphore(0);
  private TaskHealth health;
  private @Nullable ScheduledExecutorService executor;
  private boolean ownsExecutor;
  private @Nullable Future<?> next;
  private volatile boolean stopped;

  private PeriodicTask(String name, Supplier<Duration> interval, Callable<Duration> work) {
    this.name = name;
    this.interval = interval;
    this.work = work;
    this.health = new TaskHealth(name, null);
  }

  /**
   * Creates a task with a fixed delay, without starting it.
   *
   * @param name the thread name and metric label, which must not contain user data
   */
  public static PeriodicTask every(String name, Duration interval, Action<?> work) {
    return paced(
        name,
        interval,
        () -> {
          work.run();
          return interval;
        });
  }

  /**
   * Creates a task whose work returns the delay until its next run, or {@link #DONE}.
   *
   * @param interval the delay after {@link #start()} and after a failure
   */
  public static PeriodicTask paced(String name, Duration interval, Callable<Duration> work) {
    return paced(name, () -> interval, work);
  }

  /** Like {@link #paced(String, Duration, Callable)}, with an interval that can change. */
  public static PeriodicTask paced(
      String name, Supplier<Duration> interval, Callable<Duration> work) {
    return new PeriodicTask(name, interval, work);
  }

  /** Processes all items even if some fail, and then throws the first failure. */
  public static <T> void forEach(Iterable<T> items, Consumer<T> action) {
    RuntimeException first = null;
    for (T item : items) {
      try {
        action.accept(item);
      } catch (RuntimeException failure) {
        first = first == null ? failure : first;
      }
    }
    if (first != null) {
      throw first;
    }
  }

  /** Distinguishes this task from others of the same name in the log. */
  public PeriodicTask about(Object subject) {
    health = new TaskHealth(name, subject);
    return this;
  }

  /** Uses a single-threaded executor, which the caller shuts down after closing the task. */
  public PeriodicTask on(ScheduledExecutorService shared) {
    executor = shared;
    return this;
  }

  /** Uses a virtual thread, for numerous or short-lived tasks that call no native code. */
  public PeriodicTask onVirtualThread() {
    return onOwnThread(Thread.ofVirtual());
  }

  private PeriodicTask onOwnThread(Thread.Builder thread) {
    var own = new ScheduledThreadPoolExecutor(1, thread.name(name).factory());
    own.setRemoveOnCancelPolicy(true);
    ownsExecutor = true;
    return on(own);
  }

  /** Schedules the first run after one interval. */
  public PeriodicTask start() {
    return startAfter(interval.get());
  }

  public PeriodicTask startNow() {
    return startAfter(Duration.ZERO);
  }

  /** Schedules the first run, unless the task has been stopped. */
  public synchronized PeriodicTask startAfter(Duration delay) {
    if (!stopped) {
      if (executor == null) {
        onOwnThread(Thread.ofPlatform().daemon());
      }
      health.started();
      schedule(delay);
    }
    return this;
  }

  /** Runs on the calling thread instead, until the task is done or the thread is interrupted. */
  public void runOnCurrentThread() throws InterruptedException {
    health.started();
    try {
      for (Duration delay = runOnce(); !delay.equals(DONE); delay = runOnce()) {
        boolean unused = wakeups.tryAcquire(delay.toNanos(), TimeUnit.NANOSECONDS);
      }
    } finally {
      stop();
    }
  }

  /** Makes a started task run now, or directly after its current run. Requests are coalesced. */
  public synchronized void wake() {
    if (wakeups.availablePermits() == 0) {
      wakeups.release();
      if (next != null) {
        schedule(Duration.ZERO);
      }
    }
  }

  private synchronized void schedule(Duration delay) {
    if (stopped || delay.equals(DONE)) {
      stop();
      return;
    }
    cancelNext();
    try {
      long nanos = wakeups.availablePermits() > 0 ? 0 : delay.toNanos();
      next = executor().schedule(() -> schedule(runOnce()), nanos, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException shutDown) {
      stop();
    }
  }

  private void cancelNext() {
    if (next != null) {
      next.cancel(false);
    }
  }

  private ScheduledExecutorService executor() {
    return Objects.requireNonNull(executor);
  }

  /**
   * Runs the work once on the calling thread, even during a scheduled run, and returns the next
   * delay.
   */
  public Duration runOnce() {
    wakeups.drainPermits();
    try {
      Duration delay = stopped ? DONE : work.call();
      health.succeeded();
      return delay;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (Throwable failure) {
      // A shutdown or an interrupt can surface as any exception.
      if (!stopped && !Thread.currentThread().isInterrupted()) {
        health.failed(failure);
      }
    }
    return interval.get();
  }

  public boolean isStopped() {
    return stopped;
  }

  /** Prevents further runs, without interrupting or awaiting the current run. */
  public synchronized void stop() {
    stopped = true;
    health.stopped();
    cancelNext();
    if (ownsExecutor) {
      executor().shutdown();
    }
  }

  /** Like {@link #stop}, and runs {@code cleanup} on a started task's thread after its last run. */
  public synchronized CompletableFuture<Void> stopThen(Runnable cleanup) {
    if (next == null || stopped) {
      stop();
      return CompletableFuture.completedFuture(null);
    }
    // Set first, because a run that is already due must not follow the cleanup.
    stopped = true;
    CompletableFuture<Void> cleaned = CompletableFuture.runAsync(cleanup, executor());
    stop();
    return cleaned;
  }

  /** Like {@link #close}, and waits uninterruptibly for the task's own thread to end. */
  public void closeAndWait() {
    close();
    if (ownsExecutor) {
      executor().close();
    }
  }

  /** Like {@link #stop}, and interrupts the task's own thread. */
  @Override
  public synchronized void close() {
    stop();
    if (ownsExecutor) {
      executor().shutdownNow();
    }
  }
}
