package dev.weir.engine.gateway.remote;

import com.google.protobuf.UnsafeByteOperations;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.engine.v1.ComputeServiceGrpc;
import dev.weir.contracts.engine.v1.Done;
import dev.weir.contracts.engine.v1.FileBytes;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.engine.v1.Planned;
import dev.weir.contracts.engine.v1.RunEvent;
import dev.weir.contracts.engine.v1.Task;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.PinnedRelations;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.execution.duckdb.DuckSessions;
import dev.weir.engine.gateway.AdmissionController;
import dev.weir.engine.gateway.ClusterLimits;
import dev.weir.engine.gateway.PlanTotals;
import dev.weir.engine.gateway.QueryCanceller;
import dev.weir.engine.gateway.RunTotals;
import dev.weir.engine.gateway.StatementRunner;
import dev.weir.engine.gateway.StatementTask;
import dev.weir.engine.session.QueryContext;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements ComputeService on this node's DuckDB. A query resolves names only against the
 * relations sent with its task. Thread-safe.
 */
final class ComputeEndpoint extends ComputeServiceGrpc.ComputeServiceImplBase
    implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ComputeEndpoint.class);
  private static final long PROGRESS_INTERVAL_MILLIS = 200;
  private static final long SHUTDOWN_TIMEOUT_SECONDS = 5;

  /**
   * Maximum number of concurrent cache reads served to other nodes. Low because those nodes can
   * fall back to the object store, and this node has its own queries to run.
   */
  private static final int PEER_READS_MAX = 8;

  private final Function<String, ParsedStatement> parser;
  private final DuckSessions sessions;
  private final StatementRunner runner;
  private final Function<FileRange, byte @Nullable []> files;
  private final Semaphore peerReads = new Semaphore(PEER_READS_MAX);
  private final AdmissionController admission;
  private final Set<TaskExecution> runs = ConcurrentHashMap.newKeySet();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("task-", 0).factory());
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("task-timer").factory());
  private volatile boolean accepting = true;

  /** The cluster limits received with the latest task. */
  private volatile ClusterLimits limits;

  /**
   * Creates the endpoint.
   *
   * @param parser parses query text
   * @param runner executes queries; closed with this endpoint
   * @param files reads a byte range of a data file for a peer node; returns null unless the whole
   *     range is cached locally
   */
  ComputeEndpoint(
      EngineConfig config,
      Function<String, ParsedStatement> parser,
      DuckSessions sessions,
      StatementRunner runner,
      Function<FileRange, byte @Nullable []> files) {
    this.parser = parser;
    this.sessions = sessions;
    this.runner = runner;
    this.files = files;
    this.limits = new ClusterLimits(config.cluster(), null, config.admission());
    this.admission = new AdmissionController(() -> limits, () -> 1);
  }

  /** Returns the number of queries that this node has accepted and not yet finished. */
  int running() {
    return runs.size();
  }

  @Override
  public void run(Task task, StreamObserver<RunEvent> observer) {
    TaskExecution run = new TaskExecution(task, (ServerCallStreamObserver<RunEvent>) observer);
    runs.add(run);
    // Check only after registering the query. A concurrent drain then either waits for this query
    // or has already cleared the flag.
    if (!accepting) {
      run.reject();
      return;
    }
    if (task.hasCluster() && !task.getCluster().equals(limits.definition())) {
      ClusterLimits before = limits;
      limits = new ClusterLimits(before.name(), task.getCluster(), before.defaults());
      admission.capacityChanged();
    }
    threads.execute(run::runToCompletion);
  }

  @Override
  public void readFile(FileRange range, StreamObserver<FileBytes> observer) {
    if (!peerReads.tryAcquire()) {
      observer.onError(Status.RESOURCE_EXHAUSTED.asRuntimeException());
      return;
    }
    threads.execute(
        () -> {
          try {
            serveRange(range, observer);
          } finally {
            peerReads.release();
          }
        });
  }

  private void serveRange(FileRange range, StreamObserver<FileBytes> observer) {
    byte[] bytes;
    try {
      bytes = files.apply(range);
    } catch (RuntimeException e) {
      LOG.error("failed to read a cached file range for another compute node", e);
      bytes = null;
    }
    if (bytes == null) {
      observer.onError(Status.NOT_FOUND.asRuntimeException());
    } else {
      observer.onNext(
          FileBytes.newBuilder().setBytes(UnsafeByteOperations.unsafeWrap(bytes)).build());
      observer.onCompleted();
    }
  }

  /**
   * Stops accepting queries and waits for running queries to finish.
   *
   * @param millisMax how long to wait before aborting them
   */
  void drain(long millisMax) {
    accepting = false;
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millisMax);
    awaitRuns(end);
    runs.forEach(TaskExecution::stopForClose);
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

  private void unregister(TaskExecution run) {
    synchronized (runs) {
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
    runner.close();
  }

  /** The execution of one query on this node. */
  private final class TaskExecution implements StatementRunner.Watcher {
    private final Task task;
    private final QueryCanceller canceller = new QueryCanceller(timer);
    private final EventStream events;
    private volatile boolean closing;
    private RunTotals totals = new RunTotals(0, 0, 0, 0);
    private @Nullable ScheduledFuture<?> progressReporter;

    TaskExecution(Task task, ServerCallStreamObserver<RunEvent> observer) {
      this.task = task;
      this.events =
          new EventStream(
              observer,
              () ->
                  canceller.stop(
                      new WeirException(ErrorCode.CANCELLED, "the gateway cancelled the query")));
    }

    void reject() {
      events.fail(
          Status.UNAVAILABLE.withDescription("the compute node is no longer accepting queries"));
      unregister(this);
    }

    void stopForClose() {
      closing = true;
      canceller.stop(new WeirException(ErrorCode.UNAVAILABLE, "the compute node is shutting down"));
    }

    void runToCompletion() {
      try {
        execute();
        events.end(RunEvent.newBuilder().setDone(done()).build());
      } catch (Throwable e) {
        // Catch everything: the query must finish and the process must survive.
        fail(e);
      } finally {
        if (progressReporter != null) {
          progressReporter.cancel(false);
        }
        canceller.end();
        unregister(this);
      }
    }

    private Done done() {
      return Done.newBuilder()
          .setRowsRead(totals.rowsRead())
          .setBytesRead(totals.bytesRead())
          .setBytesFetched(totals.bytesFetched())
          .setCpuMicros(totals.cpuMicros())
          .build();
    }

    private void fail(Throwable e) {
      if (closing) {
        // UNAVAILABLE makes the gateway retry the query on another node.
        events.fail(Status.UNAVAILABLE.withDescription("the compute node is shutting down"));
        return;
      }
      WeirException reason = canceller.reason();
      events.end(
          RunEvent.newBuilder()
              .setFailure(TaskMessages.message(reason == null ? toWeirException(e) : reason))
              .build());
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

    private void execute() throws Exception {
      QueryContext context = TaskMessages.context(task);
      try (AdmissionController.Permit permit = admit(context)) {
        ParsedStatement statement = parser.apply(task.getSql());
        String schemaRows = task.hasSchemaRows() ? task.getSchemaRows() : null;
        Resolution resolution =
            sessions.resolve(
                new PinnedRelations(task.getRelationsList(), schemaRows), context, statement);
        runner.run(
            new StatementTask(
                context,
                statement,
                resolution,
                task.getExplainThreads(),
                task.hasCluster() ? task.getCluster() : null),
            this,
            new EventSink(events));
      }
    }

    private AdmissionController.Permit admit(QueryContext context) throws IOException {
      try {
        canceller.enterWait();
        return admission.acquire(
            context.caller().principal(),
            null,
            () -> Duration.between(Instant.now(), context.deadline()).toNanos());
      } catch (InterruptedException e) {
        throw new WeirException(ErrorCode.CANCELLED, "the query was interrupted", null, e);
      } finally {
        canceller.leaveWait();
      }
    }

    @Override
    public QueryCanceller canceller() {
      return canceller;
    }

    @Override
    public void planned(PlanTotals plan, DoubleSupplier percent) {
      events.send(
          RunEvent.newBuilder()
              .setPlanned(
                  Planned.newBuilder()
                      .setFilesRead(plan.filesRead())
                      .setFilesTotal(plan.filesTotal())
                      .setRowsPlanned(plan.rowsPlanned())
                      .setRowsTotal(plan.rowsTotal())
                      .addAllWarnings(plan.warnings()))
              .build());
      progressReporter =
          timer.scheduleWithFixedDelay(
              () -> reportProgress(percent.getAsDouble()),
              PROGRESS_INTERVAL_MILLIS,
              PROGRESS_INTERVAL_MILLIS,
              TimeUnit.MILLISECONDS);
    }

    private void reportProgress(double percent) {
      if (percent >= 0) {
        events.offer(RunEvent.newBuilder().setPercent(percent).build());
      }
    }

    @Override
    public void completed(RunTotals counted) {
      totals = counted;
    }
  }
}
