package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableStatus;
import dev.weir.contracts.dynamic.DynamicTableStatus.Cause;
import dev.weir.contracts.dynamic.DynamicTableStatus.Failure;
import dev.weir.contracts.dynamic.DynamicTableStatus.Refresh;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.refresh.RefreshState;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.command.write.ScheduledWrites;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.stream.dynamic.RefreshGraph.Node;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.table.TableAccess;
import java.time.Duration;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one table's refresh on its cluster, and records outcomes in its status. Thread-safe. */
final class RefreshRunner {
  private static final Logger LOG = LoggerFactory.getLogger(RefreshRunner.class);

  /** The pause after the first failure. It doubles with each further failure. */
  private static final Duration BACKOFF_MIN = Duration.ofSeconds(1);

  private static final Duration BACKOFF_MAX = Duration.ofMinutes(5);
  private static final int MESSAGE_CHARACTERS_MAX = 2_000;

  private final DynamicTableStore store;
  private final CatalogReader catalog;
  private final TableAccess access;
  private final ScheduledWrites writes;
  private final DynamicTables.CommitListener listener;
  private final DynamicTableMetrics metrics;

  /**
   * A committed refresh.
   *
   * @param table the table's metadata, which may already include later commits
   */
  record Outcome(Refresh refresh, TableMetadata table) {}

  RefreshRunner(
      DynamicTableStore store,
      CatalogReader catalog,
      TableAccess access,
      ScheduledWrites writes,
      DynamicTables.CommitListener listener,
      DynamicTableMetrics metrics) {
    this.store = store;
    this.catalog = catalog;
    this.access = access;
    this.writes = writes;
    this.listener = listener;
    this.metrics = metrics;
  }

  Outcome run(Node node, RefreshTask task, QueryContext parent, Progress progress)
      throws InterruptedException {
    long start = System.nanoTime();
    QueryContext context = node.context(task.toCommand().sql(), parent);
    if (task.creation() == null) {
      requireWritable(node.name(), context);
    }
    var unused = writes.refresh(task, context, progress);
    TableMetadata table =
        catalog
            .find(node.name())
            .orElseThrow(() -> RefreshTask.outdated("the table was dropped or renamed"));
    RefreshState state =
        RefreshState.find(table.properties())
            .orElseThrow(() -> RefreshTask.outdated("another client changed the table"));
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    Refresh refresh = new Refresh(System.currentTimeMillis(), millis, state.mode(), state.reason());
    store.updateStatus(
        node.definition().id(), before -> new DynamicTableStatus(refresh, null, null));
    metrics.refreshed(state.mode());
    listener.afterCommit(node.name(), node.definition().schedule().cluster());
    return new Outcome(refresh, table);
  }

  /** Fails unless the caller may replace all rows of the table. */
  void requireWritable(TableIdentifier name, QueryContext context) {
    Relation relation = access.require(name, RelationKind.TABLE, Privilege.INSERT, context);
    TableAccess.requirePrivilege(relation, Privilege.DELETE, context.caller());
    RowPolicyCheck.requireUnrestricted(relation);
    RowPolicyCheck.requireAllRows(relation, Privilege.DELETE);
  }

  /** Records why a table is not refreshed. Only a failure of its own refresh starts a backoff. */
  void recordFailure(DynamicTableDefinition definition, Cause cause, WeirException error) {
    String text = error.getMessage() + (error.hint() == null ? "" : ". " + error.hint());
    String message = Excerpts.of(text, MESSAGE_CHARACTERS_MAX);
    long now = System.currentTimeMillis();
    OutputAccess.Producer producer = findProducer(definition);
    store.updateStatus(
        definition.id(),
        status -> {
          Failure before = status.failure();
          int attempts = cause != Cause.REFRESH ? 0 : before == null ? 1 : before.attempts() + 1;
          long retryAt = attempts == 0 ? 0 : now + backoffMillis(attempts);
          return status.stale(
              now, new Failure(cause, error.code(), message, attempts, retryAt, producer));
        });
    if (cause == Cause.REFRESH) {
      metrics.failed();
      // The message may quote rows, so only an internal error is logged in full.
      LOG.warn(
          "cannot refresh a dynamic table: table="
              + RefreshTask.tableOf(definition)
              + " code="
              + error.code(),
          error.code() == ErrorCode.INTERNAL ? error : null);
    }
  }

  private OutputAccess.@Nullable Producer findProducer(DynamicTableDefinition definition) {
    try {
      return OutputAccess.personal(catalog.loadAuthor(definition.author())).producer();
    } catch (WeirException e) {
      if (e.code() == ErrorCode.PERMISSION_DENIED) {
        return null;
      }
      throw e;
    }
  }

  private static long backoffMillis(int attempts) {
    return (long)
        Math.min(BACKOFF_MAX.toMillis(), Math.scalb((double) BACKOFF_MIN.toMillis(), attempts - 1));
  }

  /** Resumes a table's cluster in time for a refresh that starts after a delay. */
  void expect(DynamicTableDefinition definition, Duration delay) {
    try {
      writes.expectRefresh(
          catalog.loadAuthor(definition.author()), definition.schedule().cluster(), delay);
    } catch (WeirException e) {
      // No refresh has failed yet. If the cause persists, the refresh reports it.
      LOG.debug("cannot announce a refresh: code={}", e.code());
    }
  }
}
