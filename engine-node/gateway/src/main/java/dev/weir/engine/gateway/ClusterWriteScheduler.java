package dev.weir.engine.gateway;

import dev.weir.contracts.bill.Workload;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.command.write.WriteOutcome;
import dev.weir.engine.command.write.WriteScheduler;
import dev.weir.engine.command.write.WriteTask;
import dev.weir.engine.gateway.cluster.Clusters;
import dev.weir.engine.gateway.tracking.LimitErrors;
import dev.weir.engine.gateway.trino.TrinoWrites;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.Cluster;
import dev.weir.engine.task.ClusterDefinitions;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.EngineMetrics;
import dev.weir.engine.task.NodeLostException;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs writes on the ComputeCluster of their request, through its admission queue and within its
 * limits. A write runs in the gateway if it needs no compute node, if the warehouse has no such
 * cluster, if the node is of a release that cannot write, or if a Trino cluster supplies its rows.
 * Thread-safe.
 */
public final class ClusterWriteScheduler implements WriteScheduler {
  private final Clusters clusters;
  private final Counter writes;

  public ClusterWriteScheduler(Clusters clusters, CollectorRegistry metrics) {
    this.clusters = clusters;
    this.writes = EngineMetrics.countWrites(metrics);
  }

  @Override
  public WriteOutcome run(
      QueryContext context,
      Workload workload,
      @Nullable String table,
      Supplier<Optional<WriteTask>> task,
      Progress progress,
      LocalWrite local)
      throws InterruptedException {
    LocalWrite counted =
        cluster -> {
          WriteOutcome outcome = local.run(cluster);
          writes.inc();
          return outcome;
        };
    WriteTask planned = task.get().orElse(null);
    WorkAccount account =
        new WorkAccount(clusters.meter(), context, billedCluster(context), workload, table);
    account.checkBudgets(progress::warn);
    if (context.source() != null) {
      return runWithTrino(account, progress, counted);
    }
    Optional<WriteOutcome> onCluster =
        planned == null ? Optional.empty() : runOnCluster(planned, account, progress, counted);
    if (onCluster.isPresent()) {
      return onCluster.get();
    }
    // A gateway pod is not part of the cluster, so its time earns no share of the cluster.
    Consumer<Duration> charge =
        held -> account.charge(clusters.hasRemoteNodes() ? Duration.ZERO : held);
    try (AdmissionController.Permit permit =
        admit(clusters.commands(), context, context.deadline(), progress, charge)) {
      return counted.run(null);
    }
  }

  /** A write that needs no node also succeeds if its cluster does not exist. */
  private String billedCluster(QueryContext context) {
    ClusterDefinitions definitions = clusters.definitions();
    try {
      return definitions.select(context.caller(), context.request().cluster());
    } catch (WeirException unknown) {
      return definitions.resolve(null);
    }
  }

  @Override
  public boolean needsNode(@Nullable String cluster) {
    ClusterDefinitions definitions = clusters.definitions();
    return clusters.hasRemoteNodes() && !definitions.limits(definitions.resolve(cluster)).isTrino();
  }

  @Override
  public void expectWrite(Caller caller, @Nullable String cluster, Duration delay) {
    if (clusters.meter().findBlocking(caller).isEmpty()) {
      clusters.expectQuery(clusters.definitions().authorize(caller, cluster), delay);
    }
  }

  /** Writes in the gateway, in a slot of the Trino cluster that runs the write's query. */
  private WriteOutcome runWithTrino(WorkAccount account, Progress progress, LocalWrite local)
      throws InterruptedException {
    QueryContext context = account.context();
    int lost = 0;
    while (true) {
      Cluster cluster = clusters.find(context.request().cluster());
      try (AdmissionController.Permit permit =
          admit(cluster.admission(), context, context.deadline(), progress, account::charge)) {
        LimitErrors.checkEngine(clusters.definitions().limits(cluster.name()), true);
        return local.run(null);
      } catch (WeirException e) {
        if (!(e.getCause() instanceof NodeLostException node)) {
          throw e;
        }
        lost += node.node() == null ? 0 : 1;
        if (lost > NodeLostException.LOST_NODES_MAX) {
          throw e;
        }
      }
    }
  }

  /** Returns empty if the cluster cannot run writes. */
  private Optional<WriteOutcome> runOnCluster(
      WriteTask task, WorkAccount account, Progress progress, LocalWrite local)
      throws InterruptedException {
    QueryContext context = task.context();
    int lost = 0;
    while (true) {
      Cluster cluster = clusters.find(clusters.definitions().authorize(context.request()));
      ClusterLimits limits = clusters.definitions().limits(cluster.name());
      if (limits.isTrino()) {
        throw TrinoWrites.unsupported("this write", cluster.name(), clusters.definitions());
      }
      if (limits.definition() == null && cluster.nodes().getAsInt() == 0) {
        return Optional.empty();
      }
      try (AdmissionController.Permit permit =
          admit(
              cluster.admission(),
              context,
              queueDeadline(task, limits),
              progress,
              account::charge)) {
        // The limits may have changed while the write was queued.
        limits = clusters.definitions().limits(cluster.name());
        return Optional.of(cluster.runner().write(task, limits, progress, local));
      } catch (WeirException e) {
        throw LimitErrors.withMemory(e, limits, clusters.definitions().trinoNames());
      } catch (NodeLostException e) {
        lost += e.node() == null ? 0 : 1;
        if (lost > NodeLostException.LOST_NODES_MAX) {
          throw tooManyLost(task, lost, e);
        }
      }
    }
  }

  /**
   * Returns when a write stops waiting for a slot. A background job has a deadline of many hours,
   * and maintenance that waited so long for a suspended cluster would hold up that of all tables.
   */
  private static Instant queueDeadline(WriteTask task, ClusterLimits limits) {
    Instant deadline = task.context().deadline();
    Instant interactive = Instant.now().plusMillis(limits.timeoutMillis());
    return task.isMaintenance() && interactive.isBefore(deadline) ? interactive : deadline;
  }

  private static AdmissionController.Permit admit(
      AdmissionController admission,
      QueryContext context,
      Instant deadline,
      Progress progress,
      Consumer<Duration> onRelease)
      throws InterruptedException {
    progress.queued();
    AdmissionController.Permit permit =
        admission.acquire(
            AdmissionController.Request.of(context, null).reportingTo(onRelease),
            () -> Duration.between(Instant.now(), deadline).toNanos(),
            progress::waiting);
    progress.admitted();
    return permit;
  }

  private static WeirException tooManyLost(WriteTask task, int lost, NodeLostException last) {
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        lost + " compute nodes were lost while running the write, most recently " + last.node(),
        (task.isCompaction() ? "No rows were changed." : "Nothing was committed.")
            + " Check the cluster's status, and the logs, memory and disk space of its nodes.",
        last);
  }
}
