package dev.weir.engine.compute;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.engine.v1.Task;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.tracing.TraceSpan;
import dev.weir.contracts.tracing.Tracing;
import dev.weir.engine.session.QueueWait;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.engine.task.wire.TaskMessages;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queries and writes that a compute node has accepted. They share the node's admission limit,
 * and a drain waits for all of them. Thread-safe.
 */
final class NodeTasks implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTasks.class);
  private static final long SHUTDOWN_TIMEOUT_SECONDS = 5;

  private final AdmissionController admission;
  private final Set<Run<?>> runs = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("task-", 0).factory());
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("task-timer").factory());
  private volatile boolean accepting = true;
  private volatile long lastEndNanos = System.nanoTime();

  /** The cluster limits received with the latest task. */
  private volatile ClusterLimits limits;

  /** The work of one task. */
  @FunctionalInterface
  interface Work<E> {
    /** Executes the task once it is admitted, and returns its final event. */
    E execute(AdmissionController.Permit slot) throws Exception;
  }

  NodeTasks(EngineConfig config) {
    this.limits = new ClusterLimits(config.cluster(), null, config.admission());
    this.admission = new AdmissionController(() -> limits, () -> 1);
  }

  /** Returns the number of tasks that this node has accepted and not yet finished. */
  int running() {
    return runs.size();
  }

  /** Returns the {@link System#nanoTime} at which the last task ended, or the node started. */
  long lastEndNanos() {
    return lastEndNanos;
  }

  Executor threads() {
    return Tracing.wrap(threads);
  }

  ScheduledExecutorService timer() {
    return timer;
  }

  /** Runs a task on a thread of its own, or rejects it if the node is draining. */
  <E> void start(
      Task task,
      QueryCanceller canceller,
      EventStream<E> events,
      TaskEvents<E> types,
      Work<E> work) {
    Run<E> run = new Run<>(task, canceller, events, types);
    runs.add(run);
    // Check only after registering the task. A concurrent drain then either waits for this task or
    // has already cleared the flag.
    if (!accepting) {
      events.fail(
          Status.UNAVAILABLE.withDescription("the compute node is no longer accepting queries"));
      unregister(run);
      return;
    }
    if (task.hasCluster() && !task.getCluster().equals(limits.definition())) {
      ClusterLimits before = limits;
      limits = new ClusterLimits(before.name(), task.getCluster(), before.defaults());
      admission.capacityChanged();
    }
    threads.execute(Tracing.wrap(() -> run.runToCompletion(work)));
  }

  /**
   * Stops accepting tasks and waits for running tasks to finish.
   *
   * @param millisMax how long to wait before aborting them
   */
  void drain(long millisMax) {
    accepting = false;
    awaitRuns(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax));
    runs.forEach(Run::stopForClose);
    awaitRuns(System.nanoTime() + TimeUnit.SECONDS.toNanos(SHUTDOWN_TIMEOUT_SECONDS));
  }

  private void awaitRuns(long endNanos) {
    synchronized (runs) {
      try {
        long left = endNanos - System.nanoTime();
        while (!runs.isEmpty() && left > 0) {
          TimeUnit.NANOSECONDS.timedWait(runs, left);
          left = endNanos - System.nanoTime();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void unregister(Run<?> run) {
    synchronized (runs) {
      lastEndNanos = System.nanoTime();
      runs.remove(run);
      runs.notifyAll();
    }
  }

  /** Stops the remaining threads. Call {@link #drain} first. */
  @Override
  public void close() {
    threads.shutdown();
    try {
      if (!threads.awaitTermination(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        LOG.warn("timed out waiting for running queries while stopping the compute node");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    timer.shutdownNow();
  }

  /** The life cycle of one task on this node. */
  private final class Run<E> {
    private final Task task;
    private final QueryCanceller canceller;
    private final EventStream<E> events;
    private final TaskEvents<E> types;
    private volatile boolean closing;
    private boolean queued;

    Run(Task task, QueryCanceller canceller, EventStream<E> events, TaskEvents<E> types) {
      this.task = task;
      this.canceller = canceller;
      this.events = events;
      this.types = types;
    }

    void stopForClose() {
      closing = true;
      canceller.stop(new WeirException(ErrorCode.UNAVAILABLE, "the compute node is shutting down"));
    }

    void runToCompletion(Work<E> work) {
      TraceSpan span = Tracing.isInTrace() ? Tracing.start("task") : TraceSpan.NONE;
      try (TraceSpan.Scope scope = span.set(Tracing.QUERY_ID, task.getQueryId()).makeCurrent()) {
        events.end(execute(work));
      } catch (Throwable e) {
        // Catch everything: the task must finish and the process must survive.
        span.fail(
            e instanceof WeirException known ? known.code().name() : e.getClass().getSimpleName());
        fail(e);
      } finally {
        span.close();
        canceller.end();
        unregister(this);
      }
    }

    private E execute(Work<E> work) throws Exception {
      try (AdmissionController.Permit permit = admit()) {
        if (queued) {
          events.post(types.admitted());
        }
        return work.execute(permit);
      }
    }

    private AdmissionController.Permit admit() {
      long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(task.getTimeoutMillis());
      try {
        canceller.enterWait();
        return admission.acquire(
            new AdmissionController.Request(
                task.getCaller().getPrincipal(), task.getBackground(), null),
            () -> deadline - System.nanoTime(),
            reason -> reportQueued(reason.get()));
      } catch (InterruptedException e) {
        throw new WeirException(ErrorCode.CANCELLED, "the query was interrupted", null, e);
      } finally {
        canceller.leaveWait();
      }
    }

    private void reportQueued(QueueWait wait) {
      queued = true;
      events.post(types.queued().apply(TaskMessages.message(wait)));
    }

    private void fail(Throwable e) {
      if (closing) {
        // UNAVAILABLE makes the gateway retry the task on another node.
        events.fail(Status.UNAVAILABLE.withDescription("the compute node is shutting down"));
        return;
      }
      WeirException reason = canceller.reason();
      events.end(
          types
              .failure()
              .apply(TaskMessages.message(reason == null ? toWeirException(e) : reason)));
    }

    private WeirException toWeirException(Throwable e) {
      if (e instanceof WeirException known) {
        return known;
      }
      LOG.error("query failed with an unexpected internal error: query=" + task.getQueryId(), e);
      return new WeirException(
          e instanceof OutOfMemoryError ? ErrorCode.OUT_OF_MEMORY : ErrorCode.INTERNAL,
          "the query failed with an internal error: " + e.getClass().getSimpleName(),
          "Search the compute node's log for query " + task.getQueryId() + ".");
    }
  }
}
