package dev.weir.engine.compute;

import com.google.protobuf.UnsafeByteOperations;
import dev.weir.contracts.engine.v1.ComputeServiceGrpc;
import dev.weir.contracts.engine.v1.Done;
import dev.weir.contracts.engine.v1.FileBytes;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.contracts.engine.v1.Planned;
import dev.weir.contracts.engine.v1.RunEvent;
import dev.weir.contracts.engine.v1.Task;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.RollupUse;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.PinnedRelations;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.result.OverflowStore;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.NodeLostException;
import dev.weir.engine.task.PlanTotals;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.engine.task.RunTotals;
import dev.weir.engine.task.StatementRunner;
import dev.weir.engine.task.StatementTask;
import dev.weir.engine.task.YieldingSink;
import dev.weir.engine.task.wire.TaskMessages;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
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
  private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(200);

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
  private final NodeTasks tasks;
  private final OverflowStore overflow;

  /**
   * Creates the endpoint.
   *
   * @param parser parses query text
   * @param runner executes queries; closed with this endpoint
   * @param files reads a byte range of a data file for a peer node; returns null unless the whole
   *     range is cached locally
   */
  ComputeEndpoint(
      NodeTasks tasks,
      Function<String, ParsedStatement> parser,
      DuckSessions sessions,
      StatementRunner runner,
      OverflowStore overflow,
      Function<FileRange, byte @Nullable []> files) {
    this.parser = parser;
    this.sessions = sessions;
    this.runner = runner;
    this.files = files;
    this.tasks = tasks;
    this.overflow = overflow;
  }

  @Override
  public void run(Task task, StreamObserver<RunEvent> observer) {
    TaskExecution run = new TaskExecution(task, (ServerCallStreamObserver<RunEvent>) observer);
    tasks.start(task, run.canceller, run.events, TaskEvents.QUERY, run::execute);
  }

  @Override
  public void readFile(FileRange range, StreamObserver<FileBytes> observer) {
    if (!peerReads.tryAcquire()) {
      observer.onError(Status.RESOURCE_EXHAUSTED.asRuntimeException());
      return;
    }
    tasks
        .threads()
        .execute(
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

  @Override
  public void close() {
    runner.close();
  }

  /** The execution of one query on this node. */
  private final class TaskExecution implements StatementRunner.Watcher {
    private final Task task;
    private final QueryCanceller canceller = new QueryCanceller(tasks.timer());
    private final EventStream<RunEvent> events;
    private RunTotals totals = new RunTotals(0, 0, 0, 0);
    private @Nullable PeriodicTask progressReporter;
    private AdmissionController.@Nullable Permit permit;

    TaskExecution(Task task, ServerCallStreamObserver<RunEvent> observer) {
      this.task = task;
      this.events =
          new EventStream<>(
              observer,
              () ->
                  canceller.stop(
                      new WeirException(ErrorCode.CANCELLED, "the gateway cancelled the query")));
    }

    private Done done() {
      return Done.newBuilder()
          .setRowsRead(totals.rowsRead())
          .setBytesRead(totals.bytesRead())
          .setBytesFetched(totals.bytesFetched())
          .setCpuMicros(totals.cpuMicros())
          .build();
    }

    RunEvent execute(AdmissionController.Permit slot) throws IOException, NodeLostException {
      permit = slot;
      QueryContext context = TaskMessages.context(task);
      EventSink gateway = new EventSink(events);
      // A gateway does not know that the queries of other gateways wait for this node.
      try (YieldingSink sink = new YieldingSink(gateway, slot, canceller, overflow)) {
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
            sink);
        stopReporting();
        sink.finish();
        return RunEvent.newBuilder().setDone(done()).build();
      } finally {
        stopReporting();
      }
    }

    private void stopReporting() {
      if (progressReporter != null) {
        progressReporter.close();
        progressReporter = null;
      }
    }

    @Override
    public AdmissionController.@Nullable Permit slot() {
      return permit;
    }

    @Override
    public QueryCanceller canceller() {
      return canceller;
    }

    @Override
    public void planned(PlanTotals plan, DoubleSupplier percent) {
      RollupUse rollup = plan.rollup();
      events.send(
          RunEvent.newBuilder()
              .setPlanned(
                  Planned.newBuilder()
                      .setFilesRead(plan.filesRead())
                      .setFilesTotal(plan.filesTotal())
                      .setFilesStreamed(plan.filesStreamed())
                      .setRollupUsed(rollup != null && rollup.used())
                      .setRollupDetail(rollup == null ? "" : rollup.detail())
                      .setRowsPlanned(plan.rowsPlanned())
                      .setRowsTotal(plan.rowsTotal())
                      .addAllWarnings(plan.warnings()))
              .build());
      // Each attempt of the query is planned.
      stopReporting();
      progressReporter =
          PeriodicTask.every("task-progress", PROGRESS_INTERVAL, () -> reportProgress(percent))
              .on(tasks.timer())
              .start();
    }

    private void reportProgress(DoubleSupplier progress) {
      double percent = progress.getAsDouble();
      if (percent >= 0) {
        events.offer(RunEvent.newBuilder().setPercent(percent).build());
      }
    }

    @Override
    public void suspected(boolean suspected) {
      events.post(RunEvent.newBuilder().setSuspected(suspected).build());
    }

    @Override
    public void warn(Warning warning) {
      events.post(RunEvent.newBuilder().setCodedWarning(TaskMessages.message(warning)).build());
    }

    @Override
    public void completed(RunTotals counted) {
      totals = counted;
    }
  }
}
