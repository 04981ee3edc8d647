package dev.weir.engine.stream.dynamic;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.contracts.dynamic.DynamicTableStatus.Cause;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.refresh.RefreshState;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.stream.dynamic.RefreshGraph.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.iceberg.TableMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Refreshes a dynamic table after the dynamic tables that it depends on. All of them are brought to
 * one state of the catalog, so a table never combines different versions of a source. Thread-safe.
 *
 * <p>The passes of one process take turns per table. That only avoids wasted work: a pass that
 * loses to another process fails its commit and starts again.
 */
final class RefreshPass {
  /** Each table whose columns change during a pass costs one attempt. */
  private static final RetryPolicy<Object> CONFLICTS = Retries.on(ErrorCode.COMMIT_CONFLICT, 10);

  private static final Progress NO_PROGRESS = (rows, bytes, percent) -> {};

  private final DynamicTableStore store;
  private final CatalogReader catalog;
  private final RefreshGraph graph;
  private final FreshnessCheck freshness;
  private final RefreshRunner runner;
  private final LoadingCache<String, Lock> locks =
      Caffeine.newBuilder().weakValues().build(id -> new ReentrantLock(true));

  /**
   * The scope of a refresh.
   *
   * @param creation null if the table exists
   * @param scheduled whether a failing upstream table is left to its own retries
   */
  record Request(
      DynamicTableDefinition root,
      RefreshTask.@Nullable Creation creation,
      boolean scheduled,
      QueryContext context,
      Progress progress) {}

  RefreshPass(
      DynamicTableStore store,
      CatalogReader catalog,
      RefreshGraph graph,
      FreshnessCheck freshness,
      RefreshRunner runner) {
    this.store = store;
    this.catalog = catalog;
    this.graph = graph;
    this.freshness = freshness;
    this.runner = runner;
  }

  /**
   * Runs a pass. The caller records the failure of the requested table.
   *
   * @return the refresh of the requested table; empty if it was up to date
   * @throws UpstreamException if another table is the cause of the failure
   */
  Optional<DynamicTableStatus.Refresh> run(Request request) throws InterruptedException {
    return Retries.getInterruptibly(CONFLICTS, () -> attempt(request));
  }

  private Optional<DynamicTableStatus.Refresh> attempt(Request request)
      throws InterruptedException {
    List<Node> nodes = graph.plan(request.root(), request.context());
    Map<String, Lock> held = new HashMap<>();
    try {
      for (String id : nodes.stream().map(node -> node.definition().id()).sorted().toList()) {
        Lock lock = locks.get(id);
        lock.lockInterruptibly();
        held.put(id, lock);
      }
      Map<String, TableMetadata> tables = catalog.load(FreshnessCheck.tablesOf(nodes));
      for (Node upstream : nodes.subList(0, nodes.size() - 1)) {
        refreshUpstream(upstream, tables, request);
        // The remaining tables read the snapshot in `tables`, whatever is committed later.
        held.remove(upstream.definition().id()).unlock();
      }
      return refreshRoot(nodes.getLast(), tables, request);
    } finally {
      held.values().forEach(Lock::unlock);
    }
  }

  private void refreshUpstream(Node node, Map<String, TableMetadata> tables, Request request)
      throws InterruptedException {
    try {
      FreshnessCheck.Staleness stale = freshness.check(node, tables).orElse(null);
      if (stale == null) {
        return;
      }
      requireRefreshable(node.definition(), request.scheduled());
      TableMetadata refreshed =
          runner.run(node, stale.task(), request.context(), NO_PROGRESS).table();
      boolean planned =
          RefreshState.find(refreshed.properties())
              .filter(state -> state.sources().equals(stale.task().sources()))
              .isPresent();
      if (!planned) {
        throw RefreshTask.outdated("another refresh of " + node.name() + " committed");
      }
      tables.put(node.name().toString(), refreshed);
    } catch (WeirException failure) {
      if (failure.code() == ErrorCode.COMMIT_CONFLICT) {
        throw failure;
      }
      runner.recordFailure(node.definition(), Cause.REFRESH, failure);
      throw UpstreamException.failed(node.definition(), failure.code());
    }
  }

  /** Fails if a table that is out of date must not be refreshed for a table that depends on it. */
  void requireRefreshable(DynamicTableDefinition upstream, boolean scheduled) {
    if (upstream.schedule().suspended()) {
      throw UpstreamException.suspended(upstream);
    }
    DynamicTableStatus.Failure failure =
        scheduled ? store.loadStatus(upstream.id()).value().failure() : null;
    if (failure != null && failure.cause() == Cause.REFRESH) {
      throw UpstreamException.failed(upstream, failure.code());
    }
  }

  private Optional<DynamicTableStatus.Refresh> refreshRoot(
      Node node, Map<String, TableMetadata> tables, Request request) throws InterruptedException {
    Optional<RefreshTask> task =
        request.creation() == null
            ? freshness.check(node, tables).map(FreshnessCheck.Staleness::task)
            : Optional.of(
                new RefreshTask(
                    node.definition(),
                    node.query().fingerprint(),
                    FreshnessCheck.sourcesOf(node, tables),
                    request.creation(),
                    null,
                    null,
                    "the first refresh"));
    if (task.isEmpty()) {
      store.updateStatus(
          node.definition().id(),
          status -> new DynamicTableStatus(status.lastRefresh(), null, null));
      return Optional.empty();
    }
    return Optional.of(
        runner.run(node, task.get(), request.context(), request.progress()).refresh());
  }
}
