package dev.weir.engine.gateway.trino;

import com.google.common.base.Suppliers;
import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.query.QueryStage;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.gateway.tracking.QueryWaits;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.CommandRows;
import dev.weir.engine.task.NodeLostException;
import dev.weir.engine.task.PlanTotals;
import dev.weir.engine.task.RunTotals;
import dev.weir.engine.task.StatementRunner;
import dev.weir.engine.task.StatementTask;
import dev.weir.engine.trino.TrinoBatch;
import dev.weir.engine.trino.TrinoClient;
import dev.weir.engine.trino.TrinoLostException;
import dev.weir.engine.trino.TrinoPage;
import dev.weir.engine.trino.TrinoQuery;
import dev.weir.engine.trino.access.TrinoAccess;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Runs queries on the ComputeClusters whose engine is Trino. Its client is created on first use, so
 * a warehouse without such a cluster never loads it. Thread-safe.
 */
public final class TrinoRunner implements StatementRunner {
  /** Trino plans the files itself and does not report them. */
  private static final PlanTotals UNKNOWN_PLAN = new PlanTotals(0, 0, 0, 0, List.of(), 0, null);

  private final Supplier<TrinoAccess> access;
  private final Supplier<@Nullable SSLContext> tls;
  private final BufferAllocator allocator;
  private final boolean attached;
  private final TrinoWorkers workers = new TrinoWorkers(this);
  private @Nullable TrinoClient client;

  private TrinoRunner(
      Supplier<TrinoAccess> access,
      Supplier<@Nullable SSLContext> tls,
      BufferAllocator allocator,
      boolean attached) {
    this.access = Suppliers.memoize(access::get);
    this.tls = tls;
    this.allocator = allocator;
    this.attached = attached;
  }

  /**
   * Returns the runner of standalone mode. Nothing starts its coordinators, so no query waits for
   * one.
   */
  public static TrinoRunner attached(Supplier<TrinoAccess> access, BufferAllocator allocator) {
    return new TrinoRunner(access, () -> null, allocator, true);
  }

  /**
   * Returns the runner for coordinators that the operator starts on demand.
   *
   * @param tls null for plaintext
   */
  public static TrinoRunner managed(
      Supplier<TrinoAccess> access, @Nullable ComponentTls tls, BufferAllocator allocator) {
    return new TrinoRunner(access, () -> tls == null ? null : tls.context(), allocator, false);
  }

  /** Returns the issuer of the credentials with which Trino calls back. */
  public TrinoAccess access() {
    return access.get();
  }

  /** Returns the worker counts, which decide whether queries are held. */
  public TrinoWorkers workers() {
    return workers;
  }

  public synchronized TrinoClient client() {
    if (client == null) {
      client = new TrinoClient(access.get(), tls.get());
    }
    return client;
  }

  @Override
  public void run(StatementTask task, Watcher watcher, BatchSink sink)
      throws IOException, NodeLostException {
    run(task, watcher, sink, 0);
  }

  /** Like {@link #run(StatementTask, Watcher, BatchSink)}, with batches of a minimum size. */
  void run(StatementTask task, Watcher watcher, BatchSink sink, long batchBytesMin)
      throws IOException, NodeLostException {
    ClusterDefinition cluster = Objects.requireNonNull(task.cluster());
    TrinoQuery query =
        client().open(cluster.getTrino(), task.context(), task.statement(), task.resolution());
    Attempt attempt = new Attempt(query, watcher, task.resolution().hasRowFilter());
    try (query) {
      // Also stops Trino while this thread is blocked in the sink.
      watcher.canceller().enterSession(query::cancel);
      watcher.planned(UNKNOWN_PLAN, () -> attempt.percent);
      if (task.statement().mode() == Dialect.Mode.RUN) {
        stream(attempt, sink, batchBytesMin);
      } else {
        explain(attempt, task, sink);
      }
    } catch (TrinoLostException e) {
      throw lost(cluster, e, attempt.sentRows);
    } finally {
      watcher.canceller().leaveSession();
    }
  }

  private void stream(Attempt attempt, BatchSink sink, long batchBytesMin)
      throws IOException, TrinoLostException {
    TrinoPage page = attempt.next();
    while (page.columns().isEmpty() && !page.isLast()) {
      page = attempt.next();
    }
    try (TrinoBatch batch = new TrinoBatch(page.columns(), allocator)) {
      sink.start(batch.root().getSchema());
      for (; ; page = attempt.next()) {
        if (page.hasRows()) {
          batch.append(page);
        }
        if (batch.root().getRowCount() > 0 && (page.isLast() || batch.bytes() >= batchBytesMin)) {
          attempt.sentRows = true;
          sink.batch(batch.root());
          batch.clear();
        }
        if (page.isLast()) {
          sink.end();
          return;
        }
      }
    }
  }

  private void explain(Attempt attempt, StatementTask task, BatchSink sink)
      throws IOException, TrinoLostException {
    StringBuilder plan = new StringBuilder();
    TrinoPage page;
    do {
      page = attempt.next();
      page.rows().forEach(row -> plan.append(row.path(0).asText()));
    } while (!page.isLast());
    CommandRows.write(TrinoExplainer.explain(task, plan.toString(), page), allocator, sink);
  }

  /**
   * Converts a failure of a node, and holds the cluster's queries until its workers are counted
   * again.
   *
   * @throws WeirException UNAVAILABLE if an attached coordinator is not reachable
   */
  NodeLostException lost(ClusterDefinition cluster, TrinoLostException e, boolean sentRows) {
    if (attached && !e.accepted()) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          String.valueOf(e.getMessage()),
          "Start Trino, or correct spec.trino.url of ComputeCluster " + cluster.getName() + ".",
          e);
    }
    workers.invalidate(cluster.getName());
    return e.accepted()
        ? NodeLostException.of(
            "of Trino cluster " + cluster.getName() + " (" + e.getMessage() + ")", sentRows, e)
        : NodeLostException.none();
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
    }
  }

  /** Reads the pages of one query and reports their statistics. */
  private static final class Attempt {
    private final TrinoQuery query;
    private final Watcher watcher;
    private final boolean rowCountsHidden;
    private volatile double percent = -1;
    private boolean sentRows;

    Attempt(TrinoQuery query, Watcher watcher, boolean rowCountsHidden) {
      this.query = query;
      this.watcher = watcher;
      this.rowCountsHidden = rowCountsHidden;
    }

    TrinoPage next() throws TrinoLostException {
      TrinoPage page;
      try {
        watcher.canceller().enterWait();
        try {
          page = query.next();
        } catch (TrinoLostException e) {
          Thread.sleep(e.retryDelay());
          throw e;
        }
      } catch (InterruptedException e) {
        throw QueryWaits.interrupted(watcher.canceller());
      } finally {
        watcher.canceller().leaveWait();
      }
      // A cancelled statement may end like one that has returned all of its rows.
      watcher.canceller().check();
      percent = page.percent();
      watcher.progressed(
          new RunTotals(
              rowCountsHidden ? 0 : page.rowsRead(), page.bytesRead(), 0, page.cpuMicros()),
          rowCountsHidden
              ? page.stages().stream().map(QueryStage::withoutCounts).toList()
              : page.stages(),
          page.warnings());
      return page;
    }
  }
}
