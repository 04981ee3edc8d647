package dev.weir.engine.gateway.local;

import dev.weir.contracts.tracing.Tracing;
import dev.weir.engine.execution.memory.Libc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A platform thread for one query, whose CPU priority can be lowered on Linux. DuckDB has no query
 * priorities, but it runs a query on the calling thread as well as on its shared workers. The
 * thread is never reused, because an unprivileged process cannot raise the priority again.
 */
final class DisposableThread {
  private static final Logger LOG = LoggerFactory.getLogger(DisposableThread.class);

  /** A query that ends sooner keeps its priority. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

  /** Gives the thread about a tenth of the CPU time of another thread; see sched(7). */
  private static final int NICE_INCREMENT = 10;

  /** The work of the thread. */
  @FunctionalInterface
  interface Work {
    void run() throws IOException;
  }

  /** The kernel's ID of the thread while it does the work on Linux; otherwise 0. */
  private int id;

  private @Nullable Throwable failure;

  private DisposableThread() {}

  /**
   * Does the work on a new thread and waits for it. An interrupt does not end the wait.
   *
   * @param mustYield polled on the calling thread; lowers the priority once it is true
   */
  static void run(Work work, BooleanSupplier mustYield) throws IOException {
    DisposableThread state = new DisposableThread();
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name("query-run")
            .start(Tracing.wrap(() -> state.execute(work)));
    boolean lowered = false;
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        if (!thread.join(CHECK_INTERVAL) && !lowered && mustYield.getAsBoolean()) {
          lowered = state.lowerPriority();
        }
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    switch (state.failure) {
      case null -> {}
      case IOException e -> throw e;
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      case Throwable e -> throw new IllegalStateException(e);
    }
  }

  private void execute(Work work) {
    try {
      setId(currentId());
      work.run();
    } catch (Throwable e) {
      failure = e;
    } finally {
      // The kernel reuses the ID of a thread that has ended.
      setId(0);
    }
  }

  private synchronized void setId(int value) {
    id = value;
  }

  private static int currentId() {
    try {
      Path task = Files.readSymbolicLink(Path.of("/proc/thread-self"));
      return Integer.parseInt(task.getFileName().toString());
    } catch (IOException notLinux) {
      return 0;
    }
  }

  /** Returns false if the thread has no ID, so that there was nothing to attempt. */
  private synchronized boolean lowerPriority() {
    if (id == 0) {
      return false;
    }
    if (!Libc.lowerPriority(id, NICE_INCREMENT)) {
      LOG.warn("the kernel refused to lower the CPU priority of a query: thread={}", id);
    }
    return true;
  }
}
