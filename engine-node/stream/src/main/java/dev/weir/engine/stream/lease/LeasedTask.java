package dev.weir.engine.stream.lease;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.DoublingDelay;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that runs one task of a {@link LeasedWork} repeatedly. Thread-safe. */
final class LeasedTask {
  private static final Logger LOG = LoggerFactory.getLogger(LeasedTask.class);
  private static final Duration PAUSE_MIN = Duration.ofSeconds(1);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(30);

  /** A task that has cleared its interrupt flag and gone on is interrupted again. */
  private static final Duration INTERRUPT_INTERVAL = Duration.ofSeconds(5);

  private final String lease;
  private final Thread thread;
  private volatile boolean stopped;
  private volatile boolean ended;
  private long interruptedNanos;

  /**
   * Starts the thread.
   *
   * @param onEnd runs when the task has ended
   */
  LeasedTask(String lease, LeasedWork work, String name, Runnable onEnd) {
    this.lease = lease;
    this.thread =
        work.threadBuilder()
            .name(lease)
            .unstarted(
                () -> {
                  try {
                    runUntilStopped(work, name);
                  } finally {
                    ended = true;
                    onEnd.run();
                  }
                });
    thread.start();
  }

  private void runUntilStopped(LeasedWork work, String name) {
    DoublingDelay pause = new DoublingDelay(PAUSE_MIN, PAUSE_MAX);
    while (!stopped) {
      long started = System.nanoTime();
      boolean failed = !runOnce(work, name);
      if (!failed || System.nanoTime() - started > PAUSE_MAX.toNanos()) {
        pause.reset();
      }
      try {
        Thread.sleep(stopped ? Duration.ZERO : pause.current());
      } catch (InterruptedException e) {
        continue;
      }
      pause.increase();
    }
  }

  private boolean runOnce(LeasedWork work, String name) {
    try {
      work.run(name);
      return true;
    } catch (InterruptedException e) {
      return true;
    } catch (RuntimeException | Error e) {
      if (stopped) {
        LOG.debug("task failed while stopping: task={}", lease, e);
      } else if (e instanceof WeirException known) {
        LOG.warn("task failed: task={} code={} reason={}", lease, known.code(), e.getMessage());
      } else {
        LOG.warn("task failed: task={}", lease, e);
      }
      return false;
    }
  }

  /** Interrupts the task without waiting for it. */
  synchronized void stop() {
    long now = System.nanoTime();
    if (!stopped || now - interruptedNanos > INTERRUPT_INTERVAL.toNanos()) {
      stopped = true;
      interruptedNanos = now;
      thread.interrupt();
    }
  }

  boolean isStopping() {
    return stopped;
  }

  boolean hasEnded() {
    return ended;
  }

  void awaitEnd(Duration timeout) throws InterruptedException {
    if (!thread.join(timeout)) {
      LOG.warn("task did not stop in time: task={}", lease);
    }
  }
}
