package dev.weir.engine.task;

import dev.weir.contracts.error.Warning;
import dev.weir.contracts.query.QueryStage;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.command.write.WriteOutcome;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.command.write.WriteTask;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.session.QueueWait;
import java.io.IOException;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs queries and writes, either in this process or on the compute nodes of a cluster.
 * Thread-safe.
 */
public interface StatementRunner extends AutoCloseable {

  /** Observes one execution. Called on the thread that runs the query. */
  interface Watcher {
    /** Returns the handle with which any thread can stop the execution. */
    QueryCanceller canceller();

    /** Returns the slot of the execution; null if it has none of its own. */
    default AdmissionController.@Nullable Permit slot() {
      return null;
    }

    /** Called when the query is sent to a compute node, and again if it had to wait there. */
    default void dispatched() {}

    /** Called if the query waits for a slot of its compute node, which all gateways share. */
    default void queuedOnNode(QueueWait wait) {}

    /**
     * Called when planning is complete and execution begins.
     *
     * @param percent supplies the progress from 0 to 100, or -1 if unknown; may be called from any
     *     thread
     */
    void planned(PlanTotals totals, DoubleSupplier percent);

    /**
     * Called from any thread when the execution becomes, or ceases to be, suspected of exhausting
     * the memory of this process. Must not block.
     */
    default void suspected(boolean suspected) {}

    /** Called from any thread with a warning that depends on values. Must not block. */
    void warn(Warning warning);

    /** Called when the execution completes. Not called if the sink stopped it early. */
    void completed(RunTotals totals);

    /** Called repeatedly, instead of {@link #completed}, by an engine that reports as it runs. */
    default void progressed(RunTotals totals, List<QueryStage> stages, List<String> warnings) {
      completed(totals);
    }
  }

  /**
   * Runs a query or EXPLAIN and passes its batches to {@code sink}.
   *
   * @throws dev.weir.contracts.error.WeirException if the query fails
   * @throws IOException if the sink fails
   * @throws NodeLostException if the execution failed for lack of a node rather than because of the
   *     query
   */
  void run(StatementTask task, Watcher watcher, BatchSink sink)
      throws IOException, NodeLostException;

  /**
   * Runs a write. By default it runs in this process.
   *
   * @throws NodeLostException if the node was lost before any rows were changed
   * @throws InterruptedException if the write was cancelled before any rows were changed
   */
  default WriteOutcome write(
      WriteTask task,
      ClusterLimits limits,
      CommandRunner.Progress progress,
      WriteScheduler.LocalWrite local)
      throws NodeLostException, InterruptedException {
    return local.run(limits.definition());
  }

  /** Returns whether every node was in standby when last listed, which a statement would end. */
  default boolean isInStandby() {
    return false;
  }

  /** Returns the nodes that own a table. By default that is this process. */
  default ClusterDirectory.Owners owners(String tableUuid, int replication) {
    return ClusterDirectory.Owners.LOCAL;
  }

  @Override
  void close();
}
