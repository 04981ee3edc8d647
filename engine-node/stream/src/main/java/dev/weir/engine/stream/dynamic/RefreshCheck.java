package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.contracts.dynamic.DynamicTableStatus.Cause;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.v1.ChangedObject;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.stream.dynamic.DynamicTableStore.Versioned;
import dev.weir.engine.stream.dynamic.RefreshGraph.Node;
import dev.weir.engine.write.table.CommitFailures;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Checks a dynamic table: records its lag, runs a refresh when one is due, and deletes the
 * definition when the table is gone. A table that is up to date costs only reads of meta.
 */
final class RefreshCheck {
  /** Changing sources are checked four times per target lag, but at least this often. */
  static final Duration CHECK_INTERVAL_MAX = Duration.ofSeconds(10);

  /** Failures to resolve a query that last until the catalog changes. */
  private static final Set<ErrorCode> CATALOG_FAILURES =
      Set.of(ErrorCode.TABLE_NOT_FOUND, ErrorCode.PERMISSION_DENIED);

  /** The longest wait for a foreign source to recover from such a failure. */
  private static final Duration RETRY_DELAY_MAX = Duration.ofMinutes(1);

  /** The deadline of a scheduled refresh, including its upstream tables and its time in queues. */
  private static final Duration REFRESH_TIMEOUT = Duration.ofHours(6);

  /** A gateway ignores a refresh that is announced much earlier, so a check then repeats it. */
  private static final Duration ANNOUNCEMENT_LEAD = Duration.ofSeconds(90);

  private final DynamicTableStore store;
  private final CatalogReader catalog;
  private final RefreshGraph graph;
  private final FreshnessCheck freshness;
  private final RefreshPass passes;
  private final RefreshRunner runner;
  private final DynamicTableMetrics metrics;
  private final Caller service;

  /** The outcome of a check. */
  sealed interface Result permits NextCheck, RefreshDue {}

  /**
   * A refresh is due, but the check was not allowed to run it.
   *
   * @param cluster null for the default cluster
   */
  record RefreshDue(@Nullable String cluster) implements Result {}

  RefreshCheck(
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

  private static Duration pollDelay(DynamicTableDefinition definition) {
    return Duration.ofMillis(definition.schedule().targetLagMillis() / 4);
  }

  private static Duration checkInterval(DynamicTableDefinition definition) {
    return Duration.ofMillis(
        Math.min(CHECK_INTERVAL_MAX.toMillis(), definition.schedule().targetLagMillis() / 4));
  }

  /**
   * Checks a table once.
   *
   * @param retryDelay receives the pause that should follow if this call fails
   */
  Result run(String id, boolean mayRefresh, Consumer<Duration> retryDelay)
      throws InterruptedException {
    Versioned<DynamicTableDefinition> stored = store.find(id).orElse(null);
    if (stored == null) {
      return new NextCheck(CHECK_INTERVAL_MAX, Set.of(), null);
    }
    Duration interval = checkInterval(stored.value());
    retryDelay.accept(interval);
    TableIdentifier name = RefreshTask.tableOf(stored.value());
    TableMetadata table = catalog.find(name).orElse(null);
    if (table == null || !isTableOf(stored.value(), name, table)) {
      return withoutTable(stored, table);
    }
    if (stored.value().target().uuid() == null) {
      store.bind(id, name, table.uuid());
      return NextCheck.after(Duration.ZERO);
    }
    DynamicTableDefinition definition = stored.value();
    // Loaded before the sources, so that the write of an outdated observation fails.
    Versioned<DynamicTableStatus> status = store.loadStatus(id);
    metrics.observe(definition, status.value());
    DynamicTableStatus.Failure failure = status.value().failure();
    long backoffMillis = failure == null ? 0 : failure.retryAtMillis() - System.currentTimeMillis();
    if (backoffMillis > 0) {
      return new NextCheck(interval, inputsOf(definition), Duration.ofMillis(backoffMillis));
    }
    try {
      return refreshIfDue(definition, status, mayRefresh);
    } catch (UpstreamException upstream) {
      requireNotInterrupted();
      WeirException error = upstream.toWeirException();
      runner.recordFailure(definition, Cause.UPSTREAM, error);
      if (!mayRefresh && CATALOG_FAILURES.contains(error.code())) {
        // A foreign source recovers without a change in meta.
        return new NextCheck(
            interval, null, Collections.min(List.of(pollDelay(definition), RETRY_DELAY_MAX)));
      }
    } catch (RuntimeException error) {
      requireNotInterrupted();
      runner.recordFailure(definition, Cause.REFRESH, CommitFailures.of(error, "refresh " + name));
    }
    return NextCheck.after(interval);
  }

  private Result refreshIfDue(
      DynamicTableDefinition definition, Versioned<DynamicTableStatus> loaded, boolean mayRefresh)
      throws InterruptedException {
    Duration interval = checkInterval(definition);
    QueryContext context = newContext();
    List<Node> nodes = graph.plan(definition, context);
    OptionalLong since;
    try {
      since = findStaleSince(definition, nodes);
    } catch (UpstreamException blocked) {
      runner.recordFailure(definition, Cause.UPSTREAM, blocked.toWeirException());
      return new NextCheck(interval, inputsOf(nodes), null);
    }
    DynamicTableStatus before = loaded.value();
    DynamicTableStatus status =
        since.isEmpty()
            ? new DynamicTableStatus(before.lastRefresh(), null, null)
            : before.stale(
                since.getAsLong(), before.failed(Cause.REFRESH) ? before.failure() : null);
    if (!store.replaceStatus(definition.id(), loaded, status)) {
      return NextCheck.after(interval);
    }
    metrics.observe(definition, status);
    if (since.isEmpty() || definition.schedule().suspended()) {
      // Meta is not notified of commits to foreign tables, so they are polled.
      boolean polled = nodes.stream().anyMatch(node -> !node.query().foreignSources().isEmpty());
      return new NextCheck(interval, inputsOf(nodes), polled ? pollDelay(definition) : null);
    }
    Duration untilDue = untilDue(definition, status);
    if (untilDue.isPositive()) {
      runner.expect(definition, untilDue);
      Duration untilAnnouncement = untilDue.minus(ANNOUNCEMENT_LEAD);
      return new NextCheck(
          interval, inputsOf(nodes), untilAnnouncement.isPositive() ? untilAnnouncement : untilDue);
    }
    if (!mayRefresh) {
      return new RefreshDue(definition.schedule().cluster());
    }
    var unused =
        passes.run(
            new RefreshPass.Request(definition, null, true, context, (rows, bytes, percent) -> {}));
    metrics.observe(definition, store.loadStatus(definition.id()).value());
    return NextCheck.after(interval);
  }

  /** Returns the time of the oldest change that the table, or a table that it reads, lacks. */
  private OptionalLong findStaleSince(DynamicTableDefinition definition, List<Node> nodes) {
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

  /** Returns all objects in meta that the check of a resolved graph reads. */
  private static Set<ChangedObject> inputsOf(List<Node> nodes) {
    Set<ChangedObject> inputs = new HashSet<>(Set.of(MetaChanges.RESOLUTION));
    for (Node node : nodes) {
      inputs.addAll(inputsOf(node.definition()));
      node.query()
          .resolution()
          .relations()
          .keySet()
          .forEach(key -> inputs.add(MetaChanges.relation(key.name().name())));
    }
    return inputs;
  }

  private static Set<ChangedObject> inputsOf(DynamicTableDefinition definition) {
    return Set.of(
        MetaChanges.record(DynamicTableDefinition.KIND, definition.id()),
        MetaChanges.record(DynamicTableStatus.KIND, definition.id()),
        MetaChanges.relation(RefreshTask.tableOf(definition).name()));
  }

  /** Aims to finish at half the target lag, which leaves time for the checks and for variation. */
  private static Duration untilDue(DynamicTableDefinition definition, DynamicTableStatus status) {
    if (status.failure() != null) {
      return Duration.ZERO;
    }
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
  private NextCheck withoutTable(
      Versioned<DynamicTableDefinition> stored, @Nullable TableMetadata other) {
    DynamicTableDefinition definition = stored.value();
    TableIdentifier name = RefreshTask.tableOf(definition);
    String uuid = definition.target().uuid();
    metrics.forget(definition.id());
    if (uuid == null) {
      if (System.currentTimeMillis() <= definition.target().createdByMillis()) {
        return NextCheck.after(checkInterval(definition));
      }
    } else if (other == null || !other.uuid().equals(uuid)) {
      NextCheck dropped =
          new NextCheck(
              checkInterval(definition),
              Set.of(MetaChanges.droppedTable(uuid), MetaChanges.relation(name.name())),
              null);
      if (catalog.isRetained(name, uuid)) {
        return dropped;
      }
      if (reportRenamed(definition, uuid)) {
        return new NextCheck(CHECK_INTERVAL_MAX, null, null);
      }
      // The dropped tables are read twice, because DROP and UNDROP can happen between the calls.
      if (catalog.isRetained(name, uuid)) {
        return dropped;
      }
    }
    store.delete(definition.id(), stored.version());
    return NextCheck.after(Duration.ZERO);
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
