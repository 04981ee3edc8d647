package dev.weir.engine.gateway.remote;

import dev.weir.contracts.engine.v1.Done;
import dev.weir.contracts.engine.v1.Planned;
import dev.weir.contracts.engine.v1.RunEvent;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.RollupUse;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.command.write.WriteOutcome;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.command.write.WriteTask;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.NodeLostException;
import dev.weir.engine.task.PlanTotals;
import dev.weir.engine.task.RunTotals;
import dev.weir.engine.task.StatementRunner;
import dev.weir.engine.task.StatementTask;
import dev.weir.engine.task.wire.TaskMessages;
import dev.weir.engine.task.wire.WriteMessages;
import dev.weir.storage.iceberg.Replication;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.util.PropertyUtil;
import org.jspecify.annotations.Nullable;

/** Runs queries and writes on the compute nodes of a cluster. Thread-safe. */
final class RemoteRunner implements StatementRunner {
  /**
   * Time added to the query's deadline to form the gRPC deadline. The gateway normally cancels the
   * query first; the gRPC deadline only matters if the gateway has died.
   */
  private static final long GRACE_MILLIS = 5_000;

  private final ComputeNodePool nodes;
  private final IntSupplier slots;
  private final DuckSessions sessions;
  private final Runnable onNodeLost;
  private final BufferAllocator allocator;

  /**
   * Creates the runner.
   *
   * @param nodes closed with this runner
   * @param slots supplies the number of tasks that a node runs concurrently
   * @param sessions resolves names for the nodes that run writes
   * @param onNodeLost invoked when a node is lost
   * @param allocator allocates result batches
   */
  RemoteRunner(
      ComputeNodePool nodes,
      IntSupplier slots,
      DuckSessions sessions,
      Runnable onNodeLost,
      BufferAllocator allocator) {
    this.nodes = nodes;
    this.slots = slots;
    this.sessions = sessions;
    this.onNodeLost = onNodeLost;
    this.allocator = allocator;
  }

  @Override
  public void run(StatementTask task, Watcher watcher, BatchSink sink)
      throws IOException, NodeLostException {
    ComputeNodePool.Assignment assignment = assign(task);
    if (assignment == null) {
      throw NodeLostException.none();
    }
    try (assignment;
        ResultReader result = new ResultReader(allocator, sink)) {
      run(task, watcher, assignment, result);
    }
  }

  @Override
  public WriteOutcome write(
      WriteTask task,
      ClusterLimits limits,
      CommandRunner.Progress progress,
      WriteScheduler.LocalWrite local)
      throws NodeLostException, InterruptedException {
    ComputeNodePool.Assignment assignment =
        nodes.chooseForWrite(task.placementKey(), limits.concurrentQueriesMax());
    if (assignment == null) {
      throw NodeLostException.none();
    }
    RemoteWrite write = new RemoteWrite(task, new GatewayRequests(task, sessions), progress);
    try (assignment) {
      return write.run(
          assignment
              .writeStub()
              .withDeadlineAfter(callMillis(task.context()), TimeUnit.MILLISECONDS),
          WriteMessages.start(task, limits.definition(), assignment.peer()));
    } catch (StatusRuntimeException e) {
      throw failure(e, assignment, false, write.isSuspected());
    }
  }

  @Override
  public boolean isInStandby() {
    return nodes.isInStandby();
  }

  @Override
  public ClusterDirectory.Owners owners(String tableUuid, int replication) {
    return new ClusterDirectory.Owners(nodes.owners(tableUuid, replication), nodes.preloads());
  }

  /**
   * Where nodes prefetch their tables, a query goes to an owner of the largest table that it reads.
   */
  private ComputeNodePool.@Nullable Assignment assign(StatementTask task) {
    if (!nodes.preloads() || task.resolution().tables().isEmpty()) {
      return nodes.choose(key(task));
    }
    TableMetadata largest =
        Collections.max(
                task.resolution().tables(),
                Comparator.comparingLong(RemoteRunner::bytes)
                    .thenComparing(table -> table.metadata().uuid()))
            .metadata();
    return nodes.chooseOwner(
        largest.uuid(), Replication.of(largest.properties()), slots.getAsInt());
  }

  private static long bytes(ResolvedTable table) {
    Snapshot snapshot = table.snapshot();
    return snapshot == null || snapshot.summary() == null
        ? 0
        : PropertyUtil.propertyAsLong(snapshot.summary(), SnapshotSummary.TOTAL_FILE_SIZE_PROP, 0);
  }

  private static long callMillis(QueryContext context) {
    return Math.max(
        1, Duration.between(Instant.now(), context.deadline()).toMillis() + GRACE_MILLIS);
  }

  /**
   * Returns the key that is hashed to choose a compute node. Queries on the same tables have the
   * same key, so they reach the node that has cached those tables. Queries without tables use their
   * query ID.
   */
  private static String key(StatementTask task) {
    String tables =
        task.resolution().tables().stream()
            .map(table -> table.metadata().uuid())
            .distinct()
            .sorted()
            .collect(Collectors.joining(","));
    return tables.isEmpty() ? task.context().queryId() : tables;
  }

  private void run(
      StatementTask task,
      Watcher watcher,
      ComputeNodePool.Assignment assignment,
      ResultReader result)
      throws IOException, NodeLostException {
    Context.CancellableContext call = Context.ROOT.withCancellation();
    Context before = call.attach();
    Progress progress = new Progress();
    try {
      watcher.canceller().enterSession(() -> call.cancel(null));
      watcher.dispatched();
      Iterator<RunEvent> events =
          assignment
              .stub()
              .withDeadlineAfter(callMillis(task.context()), TimeUnit.MILLISECONDS)
              .run(TaskMessages.message(task, assignment.peer()));
      if (!read(events, watcher, result, progress)) {
        throw nodeLost(
            assignment,
            result.started(),
            progress.suspected,
            new IOException("the result stream ended without a final event"));
      }
    } catch (StatusRuntimeException e) {
      WeirException reason = watcher.canceller().reason();
      throw reason == null ? failure(e, assignment, result.started(), progress.suspected) : reason;
    } finally {
      watcher.canceller().leaveSession();
      call.detach(before);
      // Discard any events that are still in flight.
      call.cancel(null);
    }
  }

  /** Consumes the events. Returns false if the stream ended before the query finished. */
  private static boolean read(
      Iterator<RunEvent> events, Watcher watcher, ResultReader result, Progress progress)
      throws IOException {
    while (events.hasNext()) {
      RunEvent event = events.next();
      switch (event.getEventCase()) {
        case QUEUED -> watcher.queuedOnNode(TaskMessages.queueWait(event.getQueued()));
        case ADMITTED -> watcher.dispatched();
        case PLANNED -> watcher.planned(totals(event.getPlanned()), progress::percent);
        case SCHEMA -> result.schema(event.getSchema());
        case BATCH -> result.batch(event.getBatch());
        case PERCENT -> progress.percent = event.getPercent();
        case SUSPECTED -> progress.suspected = event.getSuspected();
        case CODED_WARNING -> watcher.warn(TaskMessages.warning(event.getCodedWarning()));
        case DONE -> {
          watcher.completed(totals(event.getDone()));
          result.end();
          return true;
        }
        case FAILURE -> throw TaskMessages.failure(event.getFailure());
        case EVENT_NOT_SET -> throw new IllegalStateException("the node sent an empty event");
      }
    }
    return false;
  }

  private static PlanTotals totals(Planned planned) {
    return new PlanTotals(
        planned.getFilesRead(),
        planned.getFilesTotal(),
        planned.getRowsPlanned(),
        planned.getRowsTotal(),
        planned.getWarningsList(),
        planned.getFilesStreamed(),
        planned.getRollupDetail().isEmpty()
            ? null
            : new RollupUse(planned.getRollupUsed(), planned.getRollupDetail()));
  }

  private static RunTotals totals(Done done) {
    return new RunTotals(
        done.getRowsRead(), done.getBytesRead(), done.getBytesFetched(), done.getCpuMicros());
  }

  private WeirException failure(
      StatusRuntimeException e,
      ComputeNodePool.Assignment assignment,
      boolean started,
      boolean suspected)
      throws NodeLostException {
    Status.Code code = e.getStatus().getCode();
    return switch (code) {
      case UNAUTHENTICATED ->
          new WeirException(
              ErrorCode.UNAVAILABLE,
              "compute node " + assignment.node() + " rejected this gateway's internal token",
              "Restart the warehouse components that were started with an older token.",
              e);
      case DEADLINE_EXCEEDED ->
          new WeirException(
              ErrorCode.DEADLINE_EXCEEDED,
              "the query exceeded its deadline",
              "Read less data, or increase the statement timeout.",
              e);
      case RESOURCE_EXHAUSTED, INVALID_ARGUMENT ->
          new WeirException(
              ErrorCode.INTERNAL,
              "protocol error between this gateway and compute node "
                  + assignment.node()
                  + ": "
                  + e.getStatus(),
              "See the compute node's log for details.",
              e);
      default -> throw nodeLost(assignment, started, suspected, e);
    };
  }

  /**
   * Records the loss of a node, and returns the exception that makes the statement run again.
   *
   * @throws WeirException OUT_OF_MEMORY if the node suspected this statement, which would then end
   *     the next node too
   */
  private NodeLostException nodeLost(
      ComputeNodePool.Assignment assignment, boolean started, boolean suspected, Exception cause) {
    // Refresh the node list before marking the node as lost. Otherwise a lease renewal sent just
    // before the failure would later make the node appear alive again.
    nodes.refresh();
    assignment.markLost();
    onNodeLost.run();
    if (suspected) {
      throw new WeirException(
          ErrorCode.OUT_OF_MEMORY,
          "compute node "
              + assignment.node()
              + " ran out of memory and was lost while running this statement, which is therefore not retried",
          DuckErrors.NODE_MEMORY_HINT,
          cause);
    }
    return NodeLostException.of(assignment.node(), started, cause);
  }

  @Override
  public void close() {
    nodes.close();
  }

  /** The state of a query that its node last reported. */
  private static final class Progress {
    private volatile double percent = -1;
    private boolean suspected;

    double percent() {
      return percent;
    }
  }
}
