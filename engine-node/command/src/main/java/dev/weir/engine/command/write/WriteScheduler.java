package dev.weir.engine.command.write;

import dev.weir.contracts.bill.Workload;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits the statements that write data files and chooses the process that runs them. Thread-safe.
 */
@FunctionalInterface
public interface WriteScheduler {
  /** Runs every write at once, in this process and within the node's limits. */
  WriteScheduler DIRECT = (context, workload, table, task, progress, local) -> local.run(null);

  /** Executes the write in this process. */
  @FunctionalInterface
  interface LocalWrite {
    /**
     * @param cluster the ComputeCluster whose limits apply; null to apply only the node's limits
     */
    WriteOutcome run(@Nullable ClusterDefinition cluster) throws InterruptedException;
  }

  /**
   * Returns whether a planned write would run on a node of a native cluster, and so start or retain
   * that node.
   *
   * @param cluster null for the default cluster
   * @throws dev.weir.contracts.error.WeirException BAD_REQUEST if the cluster does not exist
   */
  default boolean needsNode(@Nullable String cluster) {
    return false;
  }

  /** See {@link dev.weir.contracts.query.QueryGateway#expectQuery}. */
  default void expectWrite(Caller caller, @Nullable String cluster, Duration delay) {}

  /**
   * Runs a write to completion.
   *
   * @param table {@code namespace.table} of the target, for the bill; null for an export
   * @param task plans the write as a task for a cluster; supplies empty if it needs no cluster
   * @throws InterruptedException if the write was cancelled before it committed
   */
  WriteOutcome run(
      QueryContext context,
      Workload workload,
      @Nullable String table,
      Supplier<Optional<WriteTask>> task,
      Progress progress,
      LocalWrite local)
      throws InterruptedException;
}
