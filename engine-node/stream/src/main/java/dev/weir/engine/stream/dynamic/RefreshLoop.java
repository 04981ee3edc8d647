package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.contracts.dynamic.DynamicTableStatus.Cause;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.stream.dynamic.DynamicTableStore.Versioned;
import dev.weir.engine.stream.dynamic.RefreshGraph.Node;
import dev.weir.engine.write.table.CommitFailures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Watches one dynamic table: records its lag, starts a refresh when one is due, and deletes the
 * definition when the table is gone. A table that is up to date costs only reads of meta.
 */
final class RefreshLoop {
  /** Sources are checked four times per target lag, but at least this often. */
  private static final Duration CHECK_INTERVAL_MAX = Duration.ofSeconds(10);

  /** The deadline of a scheduled refresh, including its upstream tables and its time in queues. */
  private static final Duration REFRESH_TIMEOUT = Duration.ofHours(6);

  private final DynamicTableStore store;
  private final CatalogReader catalog;
  private final RefreshGraph graph;
  private final FreshnessCheck freshness;
  private final RefreshPass passes;
  private final RefreshRunner runner;
  private final DynamicTableMetrics metrics;
  private final Caller service;

  RefreshLoop(
      DynamicTableStore store,
      CatalogReader catalog,
      RefreshGraph graph,
      FreshnessCheck freshness,
      RefreshPass passes,
      RefreshRunner runner,
      DynamicTableMetrics metrics,
      Caller service) {
    this.store = store;
    this.catalog = catalog;
    this.graph = graph;
    this.freshness = freshness;
    this.passes = passes;
    this.runner = runner;
    this.metrics = metrics;
    this.service = service;
  }

  /** Runs until the definition is deleted or the thread is interrupted. */
  void run(String id) {
    AtomicReference<Duration> retryDelay = new AtomicReference<>();
    try {
      PeriodicTask.paced("dynamic-table", retryDelay::get, () -> step(id, retryDelay))
          .about(id)
          .runOnCurrentThread();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } finally {
      metrics.forget(id);
    }
  }

  private static Duration checkInterval(DynamicTableDefinition definition) {
    return Duration.ofMillis(
        Math.min(CHECK_INTERVAL_MAX.toMillis(), definition.schedule().targetLagMillis() / 4));
  }

  /** Checks the table once, and returns the time until the next check. */
  private Duration step(String id, AtomicReference<Duration> retryDelay)
      throws InterruptedException {
    retryDelay.set(CHECK_INTERVAL_MAX);
    Versioned<DynamicTableDefinition> stored = store.find(id).orElse(null);
    if (stored == null) {
      return PeriodicTask.DONE;
    }
    retryDelay.set(checkInterval(stored.value()));
    TableIdentifier name = RefreshTask.tableOf(stored.value());
    TableMetadata table = catalog.find(name).orElse(null);
    if (table == null || !isTableOf(stored.value(), name, table)) {
      return withoutTable(stored, table);
    }
    if (stored.value().target().uuid() == null) {
      store.bind(id, name, table.uuid());
      return Duration.ZERO;
    }
    DynamicTableDefinition definition = stored.value();
    // Loaded before the sources, so that the write of an outdated observation fails.
    Versioned<DynamicTableStatus> status = store.loadStatus(id);
    metrics.observe(definition, status.value());
    DynamicTableStatus.Failure failure = status.value().failure();
    if (failure == null || failure.retryAtMillis() <= System.currentTimeMillis()) {
      try {
        refreshIfDue(definition, status);
      } catch (UpstreamException upstream) {
        requireNotInterrupted();
        runner.recordFailure(definition, Cause.UPSTREAM, upstream.toWeirException());
      } catch (RuntimeException error) {
        requireNotInterrupted();
        runner.recordFailure(
            definition, Cause.REFRESH, CommitFailures.of(error, "refresh " + name));
      }
    }
    return checkInterval(definition);
  }

  private void refreshIfDue(DynamicTableDefinition definition, Versioned<DynamicTableStatus> loaded)
      throws InterruptedException {
    QueryContext context = newContext();
    OptionalLong since = findStaleSince(definition, context);
    DynamicTableStatus before = loaded.value();
    DynamicTableStatus status =
        since.isEmpty()
            ? new DynamicTableStatus(before.lastRefresh(), null, null)
            : before.stale(
                since.getAsLong(), before.failed(Cause.REFRESH) ? before.failure() : null);
    if (!store.replaceStatus(definition.id(), loaded, status)) {
      return;
    }
    metrics.observe(definition, status);
    if (since.isPresent() && !definition.schedule().suspended() && isDue(definition, status)) {
      var unused =
          passes.run(
              new RefreshPass.Request(
                  definition, null, true, context, (rows, bytes, percent) -> {}));
      metrics.observe(definition, store.loadStatus(definition.id()).value());
    } else if (since.isPresent() && !definition.schedule().suspended()) {
      runner.expect(definition, untilDue(definition, status));
    }
  }

  /** Returns the time of the oldest change that the table, or a table that it reads, lacks. */
  private OptionalLong findStaleSince(DynamicTableDefinition definition, QueryContext context) {
    List<Node> nodes = graph.plan(definition, context);
    Map<String, TableMetadata> tables = catalog.load(FreshnessCheck.tablesOf(nodes));
    LongStream.Builder times = LongStream.builder();
    for (Node node : nodes) {
      FreshnessCheck.Staleness stale = freshness.check(node, tables).orElse(null);
      if (stale != null) {
        times.add(stale.sinceMillis());
        if (!node.definition().id().equals(definition.id())) {
          passes.requireRefreshable(node.definition(), true);
        }
      }
    }
    return times.build().min();
  }

  private static boolean isDue(DynamicTableDefinition definition, DynamicTableStatus status) {
    return status.failure() != null || !untilDue(definition, status).isPositive();
  }

  /** Aims to finish at half the target lag, which leaves time for the checks and for variation. */
  private static Duration untilDue(DynamicTableDefinition definition, DynamicTableStatus status) {
    long expectedMillis = status.lastRefresh() == null ? 0 : status.lastRefresh().durationMillis();
    long lagMillis = Math.round(status.lagSeconds(System.currentTimeMillis()) * 1000);
    return Duration.ofMillis(
        definition.schedule().targetLagMillis() / 2 - lagMillis - expectedMillis);
  }

  private static boolean isTableOf(
      DynamicTableDefinition definition, TableIdentifier name, TableMetadata table) {
    return definition.id().equals(table.properties().get(DynamicTableDefinition.ID_PROPERTY))
        && definition.isFor(List.of(name.namespace().levels()), name.name(), table.uuid());
  }

  /**
   * Handles a definition whose table is not created yet, or was replaced, dropped or renamed.
   *
   * @param other the table that has the definition's name, if any
   */
  private Duration withoutTable(
      Versioned<DynamicTableDefinition> stored, @Nullable TableMetadata other) {
    DynamicTableDefinition definition = stored.value();
    TableIdentifier name = RefreshTask.tableOf(definition);
    String uuid = definition.target().uuid();
    metrics.forget(definition.id());
    boolean obsolete;
    if (uuid == null) {
      obsolete = System.currentTimeMillis() > definition.target().createdByMillis();
    } else if (other != null && other.uuid().equals(uuid)) {
      obsolete = true;
    } else {
      // The dropped tables are read twice, because DROP and UNDROP can happen between the calls.
      obsolete =
          !catalog.isRetained(name, uuid)
              && !reportRenamed(definition, uuid)
              && !catalog.isRetained(name, uuid);
    }
    if (obsolete) {
      store.delete(definition.id(), stored.version());
      return Duration.ZERO;
    }
    return uuid == null ? checkInterval(definition) : CHECK_INTERVAL_MAX;
  }

  /**
   * Returns whether the table exists under another name. It is not refreshed there, because an
   * Iceberg client can create a table with any UUID and properties.
   */
  private boolean reportRenamed(DynamicTableDefinition definition, String uuid) {
    Optional<TableIdentifier> name = catalog.findName(uuid);
    if (name.isEmpty()
        || catalog
            .find(name.get())
            .filter(
                table ->
                    definition
                        .id()
                        .equals(table.properties().get(DynamicTableDefinition.ID_PROPERTY)))
            .isEmpty()) {
      return false;
    }
    runner.recordFailure(
        definition,
        Cause.RENAMED,
        new WeirException(
            ErrorCode.TABLE_NOT_FOUND,
            "the table was renamed by an Iceberg client and is not refreshed",
            "Run ALTER DYNAMIC TABLE … RESUME with the new name."));
    return true;
  }

  private QueryContext newContext() {
    Instant now = Instant.now();
    QueryRequest request = QueryRequest.of(service, "", Origin.of(Origin.Kind.SYSTEM));
    return new QueryContext(
        "refresh-" + UUID.randomUUID(), request, now, now.plus(REFRESH_TIMEOUT));
  }

  /** An interrupt can surface as any failure of a call, which is then not the table's failure. */
  private static void requireNotInterrupted() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}
