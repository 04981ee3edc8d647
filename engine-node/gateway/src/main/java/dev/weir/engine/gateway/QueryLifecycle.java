package dev.weir.engine.gateway;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.contracts.script.SqlScript;
import dev.weir.engine.analyzer.lineage.StatementUsage;
import dev.weir.engine.analyzer.lineage.TableUsageBuffer;
import dev.weir.engine.gateway.rewrite.StatementCache;
import dev.weir.engine.gateway.tracking.LimitErrors;
import dev.weir.engine.gateway.tracking.QueryIds;
import dev.weir.engine.gateway.tracking.QueryRegistry;
import dev.weir.engine.gateway.tracking.QuerySpans;
import dev.weir.engine.gateway.tracking.TrackedQuery;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.ClusterDefinitions;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.EngineMetrics;
import dev.weir.engine.task.QueryCanceller;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a query from its request to a final state: validates the request, sets the deadline,
 * registers the query, converts failures to errors, and records the outcome. Thread-safe.
 */
final class QueryLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger(QueryLifecycle.class);

  /** The longest timeout for a query of a background job. */
  private static final long JOB_MILLIS_MAX = Duration.ofHours(24).toMillis();

  private final QueryExecution execution;
  private final PreparedExecution prepared;
  private final QueryRegistry registry;
  private final StatementCache statements;
  private final ClusterDefinitions definitions;
  private final Consumer<FinishedQuery> finished;
  private final EngineMetrics metrics;
  private final ScheduledExecutorService timer;
  private final TableUsageBuffer uses = new TableUsageBuffer();

  QueryLifecycle(
      QueryExecution execution,
      PreparedExecution prepared,
      QueryRegistry registry,
      StatementCache statements,
      ClusterDefinitions definitions,
      Consumer<FinishedQuery> finished,
      EngineMetrics metrics,
      ScheduledExecutorService timer) {
    this.execution = execution;
    this.prepared = prepared;
    this.registry = registry;
    this.statements = statements;
    this.definitions = definitions;
    this.finished = finished;
    this.metrics = metrics;
    this.timer = timer;
  }

  /** Validates and registers a query, which the caller must then execute or refuse. */
  TrackedQuery track(QueryRequest request) {
    try {
      ClusterLimits limits = validate(request);
      if (SqlScript.usesPreparedStatement(request.sql())) {
        // The parameters of PREPARE get their values from EXECUTE.
        return register(request, request.sql(), limits);
      }
      NamedParameters named = NamedParameters.of(request.sql());
      named.requireValues(request);
      return register(named.applyTo(request), request.sql(), limits);
    } catch (WeirException refusal) {
      recordRefusal(request, refusal);
      throw refusal;
    }
  }

  private TrackedQuery register(QueryRequest request, String shownSql, ClusterLimits limits) {
    StatementUsage use = new StatementUsage();
    TrackedQuery query =
        new TrackedQuery(
            context(request, limits),
            shownSql,
            limits,
            new QueryCanceller(timer),
            use,
            finalStatus -> recordFinished(request.caller(), limits.name(), finalStatus, use));
    registry.add(query);
    return query;
  }

  /** Implements {@link EngineGateway#recordRefusal}. */
  void recordRefusal(QueryRequest request, WeirException reason) {
    if (reason.code() == ErrorCode.UNAVAILABLE) {
      // An outage is not a refusal, and the definitions of the clusters may be unavailable too.
      return;
    }
    String cluster =
        definitions.names().stream()
            .filter(name -> name.equals(request.cluster()))
            .findAny()
            .orElseGet(() -> definitions.resolve(null));
    // The registry retains the request, so it must not hold an oversized statement.
    String sql = TrackedQuery.abbreviate(request.sql());
    QueryRequest retained = request.withSql(sql).withParameters(List.of());
    refuse(register(retained, sql, definitions.limits(cluster)), request, reason);
  }

  /** Fails a registered query without running it. */
  void refuse(TrackedQuery query, QueryRequest request, WeirException reason) {
    // A burst of refusals must not evict the results that other users are still reading.
    query.expectSingleRead();
    executeInSpan(query, () -> execution.refuse(query, request, reason));
  }

  private void recordFinished(
      Caller caller, String cluster, QueryStatus finalStatus, StatementUsage use) {
    try {
      finished.accept(new FinishedQuery(caller, cluster, finalStatus, use.auditObject()));
      uses.add(caller, finalStatus, use);
      metrics.recordFinished(finalStatus);
    } catch (RuntimeException e) {
      // A failure to record the query must not prevent it from finishing.
      LOG.error("failed to record the finished query: query=" + finalStatus.id(), e);
    }
  }

  /**
   * Creates a query's context. The request in the context always names a cluster: the default
   * cluster if the client specified none.
   */
  QueryContext context(QueryRequest request, ClusterLimits limits) {
    long limit = longestMillis(request, limits);
    long requested = request.timeoutMillis();
    Instant now = Instant.now();
    long millis = requested <= 0 ? limit : Math.min(requested, limit);
    return new QueryContext(
        QueryIds.next(), request.withCluster(limits.name()), now, now.plusMillis(millis));
  }

  /**
   * Returns the longest allowed timeout. Background jobs may run longer than interactive queries,
   * because no user is waiting.
   */
  private static long longestMillis(QueryRequest request, ClusterLimits limits) {
    long limit = limits.timeoutMillis();
    return request.origin().kind() == Origin.Kind.JOB ? Math.max(limit, JOB_MILLIS_MAX) : limit;
  }

  /** Validates a request and returns the limits of its cluster. */
  ClusterLimits validate(QueryRequest request) {
    statements.checkSize(request.sql());
    try {
      return definitions.limits(definitions.select(request.caller(), request.cluster()));
    } catch (WeirException unknown) {
      // Accept USE CLUSTER even if the request's current cluster was deleted, so that the client
      // can select another cluster.
      if (QueryStatus.USE_CLUSTER_KIND.equals(prepared.descriptor(request).kind())) {
        return definitions.limits(definitions.resolve(null));
      }
      throw unknown;
    }
  }

  /** Executes a query on this thread and always leaves it in a final state. */
  void execute(TrackedQuery query, @Nullable BatchSink sink) {
    QuerySpans.trace(query, () -> executeInSpan(query, () -> prepared.execute(query, sink)));
  }

  void executeLocal(TrackedQuery query, LocalQuery local, BatchSink sink) {
    QuerySpans.trace(
        query, () -> executeInSpan(query, () -> execution.executeLocal(query, local, sink)));
  }

  private void executeInSpan(TrackedQuery query, Runnable statement) {
    try {
      statement.run();
    } catch (WeirException e) {
      WeirException reason = query.canceller().reason();
      // If the query was cancelled, report the cancellation instead of this error. The exception is
      // an unknown commit outcome, because a cancellation would wrongly imply that nothing was
      // committed.
      boolean commitUnknown = e.code() == ErrorCode.COMMIT_STATE_UNKNOWN;
      QueryContext context = query.context();
      query.fail(
          LimitErrors.withTimeout(
              reason == null || commitUnknown ? e : reason,
              context,
              query.limits(),
              longestMillis(context.request(), query.limits())));
    } catch (Throwable e) {
      // Catch everything: the query must finish and the process must survive.
      LOG.error("query failed with an unexpected internal error: query=" + query.id(), e);
      query.fail(
          new WeirException(
              e instanceof OutOfMemoryError ? ErrorCode.OUT_OF_MEMORY : ErrorCode.INTERNAL,
              "the query failed with an internal error: " + e.getClass().getSimpleName(),
              "Search the server log for query " + query.id() + ".",
              e));
    } finally {
      query.canceller().end();
      registry.end(query);
    }
  }

  TableUseLog listTableUses(Map<String, Long> known) {
    return uses.after(known);
  }
}
