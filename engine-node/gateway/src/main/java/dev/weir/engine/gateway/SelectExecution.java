package dev.weir.engine.gateway;

import dev.weir.contracts.bill.Workload;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.query.FilterFindings;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.engine.analyzer.check.StringComparisons;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.filter.FilterPlan;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.execution.statement.DuckSession;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.execution.statement.SessionDescription;
import dev.weir.engine.execution.statement.StatementWarnings;
import dev.weir.engine.gateway.cache.ResultCache;
import dev.weir.engine.gateway.cache.ResultKey;
import dev.weir.engine.gateway.cache.TeeSink;
import dev.weir.engine.gateway.cluster.ClusterWarmer;
import dev.weir.engine.gateway.cluster.Clusters;
import dev.weir.engine.gateway.cluster.HealthCheck;
import dev.weir.engine.gateway.local.Explainer;
import dev.weir.engine.gateway.local.RestartableSink;
import dev.weir.engine.gateway.rewrite.SequenceRequests;
import dev.weir.engine.gateway.tracking.LimitErrors;
import dev.weir.engine.gateway.tracking.QueryAttempt;
import dev.weir.engine.gateway.tracking.QueryWaits;
import dev.weir.engine.gateway.tracking.TrackedQuery;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.ResultSpool;
import dev.weir.engine.result.ResultSpool.ResultWriter;
import dev.weir.engine.result.StoredResult;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.Cluster;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.NodeLostException;
import dev.weir.engine.task.StatementTask;
import dev.weir.engine.task.YieldingSink;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Executes a query: resolves and authorizes it, checks the result cache, waits for admission, runs
 * it, and stores or streams the result. Thread-safe; each query executes on a single thread.
 */
final class SelectExecution {
  private final EngineConfig config;
  private final DuckSessions sessions;
  private final Clusters clusters;
  private final ResultSpool spool;
  private final ResultCache cache;
  private final QueryWaits waits;
  private final ExplainThreads explainThreads;
  private final FilterFindingCache filterFindings = new FilterFindingCache();

  SelectExecution(
      EngineConfig config,
      DuckSessions sessions,
      Clusters clusters,
      ResultSpool spool,
      ResultCache cache,
      QueryWaits waits,
      ExplainThreads explainThreads) {
    this.config = config;
    this.sessions = sessions;
    this.clusters = clusters;
    this.spool = spool;
    this.cache = cache;
    this.waits = waits;
    this.explainThreads = explainThreads;
  }

  void execute(TrackedQuery query, ParsedStatement statement, @Nullable BatchSink sink) {
    QueryContext context = query.context();
    query.kind(statement.mode() == Dialect.Mode.RUN ? "SELECT" : "EXPLAIN");
    Resolution resolution = resolve(query, statement);
    query.resolved(resolution);
    if (statement.mode() == Dialect.Mode.RUN) {
      query.use().recordReads(resolution);
    }
    boolean inTrino = query.limits().isTrino() && !runsInGateway(context, statement);
    if (inTrino) {
      int unused = clusters.trino().client().check(context, statement, resolution);
      WarningCode.SEMANTIC_DIFFERENCE
          .ofEach(StringComparisons.inTrino(resolution))
          .forEach(query::warn);
    } else {
      StatementWarnings.ofValues(statement, resolution, context).forEach(query::warn);
    }
    if (!context.request().filters().isEmpty()) {
      List<FilterFinding> findings =
          query.limits().isTrino()
              ? clusters.trino().client().filterFindings(context, statement, resolution)
              : filterFindings.of(context, statement, resolution);
      new FilterFindings(findings).requireChosenRoles();
      query.filterFindings(findings);
    }
    long rowsMax = rowsMax(context, sink != null);
    ResultKey key =
        cache.isEnabled() && isCacheable(context, statement, resolution)
            ? ResultKey.of(statement, context, query.limits(), resolution, rowsMax)
            : null;
    ResultCache.Entry cached = key == null ? null : cache.load(key);
    query.meter().planned(query.meter().elapsedNanos());
    if (cached != null) {
      serveFromCache(query, cached, sink);
      return;
    }
    if (!inTrino) {
      sessions.findRoundingCast(context, statement, resolution).ifPresent(query::warn);
    }
    StatementTask task =
        new StatementTask(
            context, statement, resolution, explainThreads.find(context.caller()), null);
    ScheduledFuture<?> deadline = waits.armDeadline(query);
    // Trino reports the columns long before the rows, and may lose a node in between.
    BatchSink target = sink != null && query.limits().isTrino() ? new RestartableSink(sink) : sink;
    try {
      int lost = 0;
      while (true) {
        requireRunningIfRequested(query);
        try {
          runOnce(query, task, target, rowsMax, key);
          return;
        } catch (NodeLostException e) {
          query.canceller().check();
          lost += e.node() == null ? 0 : 1;
          e.requireRetryable(lost, sink != null);
        }
      }
    } finally {
      deadline.cancel(false);
    }
  }

  /** Fails before the query enters the admission queue, which is what resumes a cluster. */
  private void requireRunningIfRequested(TrackedQuery query) {
    QueryRequest request = query.context().request();
    if (!request.onlyIfRunning()) {
      return;
    }
    Cluster cluster = clusters.find(request.cluster());
    if (cluster.nodes().getAsInt() == 0 || cluster.runner().isInStandby()) {
      query.decline();
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the result is not cached, and cluster " + request.cluster() + " is not running",
          "Try again while the cluster is running.");
    }
  }

  /**
   * Resolves the statement's names. Interruptible, because reading table metadata blocks while the
   * object store is unreachable.
   */
  private Resolution resolve(TrackedQuery query, ParsedStatement statement) {
    ScheduledFuture<?> deadline = waits.armDeadline(query);
    try {
      query.canceller().enterWait();
      return sessions.resolve(query.context(), statement);
    } finally {
      query.canceller().leaveWait();
      deadline.cancel(false);
    }
  }

  private Cluster findCluster(StatementTask task) {
    String name = task.context().request().cluster();
    if (!runsInGateway(task.context(), task.statement())) {
      return clusters.find(name);
    }
    Cluster local = clusters.findForHealthCheck(name);
    // Such a query may read tables, and must not delay health checks.
    return SequenceCalls.areEvaluated(task.statement())
        ? new Cluster(local.name(), clusters.commands(), local.runner(), local.nodes())
        : local;
  }

  /** Applies the caller's budgets, and returns the receiver of the query's slot time. */
  private Consumer<Duration> openAccount(TrackedQuery query, StatementTask task, Cluster cluster) {
    WorkAccount account =
        new WorkAccount(clusters.meter(), task.context(), cluster.name(), Workload.QUERY);
    // A connection pool must stay usable, so that its client receives the refusal of a real query.
    if (!task.context().request().useCache() || !HealthCheck.matches(task.statement())) {
      account.checkBudgets(query::warn);
    }
    return runsInGateway(task.context(), task.statement()) ? held -> {} : account::charge;
  }

  /** Waits for an admission slot and makes one attempt to run the query. */
  private void runOnce(
      TrackedQuery query,
      StatementTask task,
      @Nullable BatchSink sink,
      long rowsMax,
      @Nullable ResultKey key)
      throws NodeLostException {
    Cluster cluster = findCluster(task);
    try (AdmissionController.Permit permit =
        QueryWaits.admit(
            query,
            cluster.admission(),
            sink == null ? key : null,
            openAccount(query, task, cluster))) {
      ResultCache.Entry cachedMeanwhile = key == null ? null : cache.find(key);
      if (cachedMeanwhile != null) {
        permit.close();
        serveFromCache(query, cachedMeanwhile, sink);
        return;
      }
      if (sink == null) {
        query.succeed(runAndCache(query, cluster, task, null, rowsMax, key));
        return;
      }
      try (YieldingSink yielding =
          new YieldingSink(sink, permit, query.canceller(), spool.overflow())) {
        StoredResult copy = runAndCache(query, cluster, task, yielding, rowsMax, key);
        if (copy != null) {
          copy.close();
        }
        yielding.finish();
      } catch (IOException e) {
        throw SinkFailures.of(e, true);
      }
      query.succeed(null);
    }
  }

  private @Nullable StoredResult runAndCache(
      TrackedQuery query,
      Cluster cluster,
      StatementTask task,
      @Nullable BatchSink sink,
      long rowsMax,
      @Nullable ResultKey key)
      throws NodeLostException {
    StoredResult stored = run(query, cluster, task, sink, rowsMax, key != null);
    // The cache stores no warnings, and a cached result is not checked for these.
    if (key != null && stored != null && !query.hasWarning(WarningCode.ROUNDED_VALUE)) {
      cache.put(key, stored, query.meter().stats());
    }
    return stored;
  }

  /**
   * Returns whether a query is a health check, which must neither start nor retain a node, or calls
   * sequences, which a query on a node cannot reach.
   */
  boolean runsInGateway(QueryContext context, ParsedStatement statement) {
    return (HealthCheck.isPossible(clusters, context.request()) && HealthCheck.matches(statement))
        || (clusters.hasRemoteNodes() && SequenceCalls.areEvaluated(statement));
  }

  private boolean isCacheable(
      QueryContext context, ParsedStatement statement, Resolution resolution) {
    return context.request().useCache()
        && StatementTask.isRepeatable(statement, resolution)
        && sessions.hasRepeatablePolicies(resolution);
  }

  private void serveFromCache(
      TrackedQuery query, ResultCache.Entry cached, @Nullable BatchSink sink) {
    try {
      // Check the row limit for cached results too: the result may come from another cluster, or
      // from before the limit was lowered.
      LimitErrors.checkRows(query.limits(), cached.result().rowCount());
    } catch (WeirException e) {
      cached.result().close();
      throw e;
    }
    query.meter().cacheHit(cached.stats());
    if (sink == null) {
      query.succeed(cached.result());
      return;
    }
    try (StoredResult stored = cached.result()) {
      query.columns(stored.columns());
      stored.replay(sink);
      query.succeed(null);
    } catch (IOException e) {
      throw SinkFailures.of(e, true);
    }
  }

  /**
   * Runs the query and returns a reference to its result, which the caller must close. Returns null
   * if the result was streamed without a copy for the cache.
   */
  private @Nullable StoredResult run(
      TrackedQuery query,
      Cluster cluster,
      StatementTask task,
      @Nullable BatchSink sink,
      long rowsMax,
      boolean cacheResult)
      throws NodeLostException {
    // Send the cluster's current limits rather than those at submission. A compute node adopts the
    // limits of its latest task, so stale limits would undo a change.
    ClusterLimits limits = clusters.definitions().limits(cluster.name());
    LimitErrors.checkEngine(limits, query.limits().isTrino());
    boolean inGateway = runsInGateway(task.context(), task.statement());
    QueryAttempt run =
        new QueryAttempt(
            query,
            limits.isTrino() && !inGateway ? clusters.trino() : cluster.runner(),
            task.withCluster(inGateway ? null : limits.definition()),
            rowsMax,
            config.statement().columnsMax());
    try {
      return sink == null ? runSpooled(query, run) : runStreamed(query, run, sink, cacheResult);
    } catch (WeirException e) {
      throw LimitErrors.withMemory(e, limits, clusters.definitions().trinoNames());
    }
  }

  private StoredResult runSpooled(TrackedQuery query, QueryAttempt run) throws NodeLostException {
    try (ResultWriter writer = spool.open(query.id(), config.result().bytesMax())) {
      boolean truncated = run.runInto(writer);
      return writer.finish(truncated);
    } catch (IOException e) {
      throw SinkFailures.of(e, false);
    }
  }

  private @Nullable StoredResult runStreamed(
      TrackedQuery query, QueryAttempt run, BatchSink sink, boolean cacheResult)
      throws NodeLostException {
    ResultWriter copy = cacheResult ? spool.open(query.id(), cache.entryBytesMax()) : null;
    try (TeeSink tee = new TeeSink(sink, copy)) {
      boolean truncated = run.runInto(tee);
      return tee.finish(truncated);
    } catch (IOException e) {
      throw SinkFailures.of(e, true);
    }
  }

  private long rowsMax(QueryContext context, boolean streamed) {
    long limit = streamed ? 0 : config.result().rowsMax();
    long requested = context.request().rowsMax();
    return requested <= 0 ? limit : limit == 0 ? requested : Math.min(requested, limit);
  }

  /** Resolves and authorizes a query, and returns the part of its cluster that it would need. */
  ClusterWarmer.Need needOf(QueryContext context, ClusterLimits limits, ParsedStatement statement) {
    Resolution resolution = sessions.resolve(context, statement);
    ResultCache.Entry cached =
        cache.isEnabled() && isCacheable(context, statement, resolution)
            ? cache.load(
                ResultKey.of(statement, context, limits, resolution, rowsMax(context, false)))
            : null;
    if (cached != null) {
      cached.result().close();
    }
    if (cached != null || runsInGateway(context, statement)) {
      return ClusterWarmer.Need.NOTHING;
    }
    return limits.isTrino() || resolution.readsExternal() || resolution.tables().isEmpty()
        ? ClusterWarmer.Need.NODE
        : ClusterWarmer.Need.DATA_FILES;
  }

  /** Implements {@link StatementDescription#resultKey}. */
  @Nullable String findResultKey(
      QueryContext context, ClusterLimits limits, ParsedStatement statement) {
    Resolution resolution = sessions.resolve(context, statement);
    return isCacheable(context, statement, resolution)
        ? cache.digest(
            ResultKey.of(statement, context, limits, resolution, rowsMax(context, false)),
            limits.resultRowsMax())
        : null;
  }

  StatementDescription describe(QueryContext context, ParsedStatement statement) {
    Resolution resolution = sessions.resolve(context, statement);
    try (DuckSession session = sessions.openEmpty(context, statement, resolution)) {
      StatementDescription described =
          Explainer.describe(
              statement, SessionDescription.describe(session, context.request().parameters()));
      if (SequenceCalls.changesSequence(statement)) {
        SequenceRequests.requireWriter(context);
        return new StatementDescription(
            described.kind(),
            described.columns(),
            described.parameterTypes(),
            described.tables(),
            described.tableColumns(),
            Descriptor.SEQUENCE_QUERY.effect());
      }
      return context.origin().kind() == Origin.Kind.DASHBOARD
          ? described.withTableRoles(
              FilterPlan.describe(statement, context.defaultNamespace(), resolution))
          : described;
    }
  }
}
