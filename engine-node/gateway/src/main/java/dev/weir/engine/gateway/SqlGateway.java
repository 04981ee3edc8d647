package dev.weir.engine.gateway;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.model.ModelCatalog;
import dev.weir.contracts.query.ClientDisconnect;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.Removal;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.contracts.task.OnDemandTask;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.InsertTarget;
import dev.weir.engine.analyzer.parse.ParsedQueryCache;
import dev.weir.engine.dialect.StatementTranslator;
import dev.weir.engine.execution.parameter.ParameterTypes;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.gateway.cluster.ClusterWarmer;
import dev.weir.engine.gateway.cluster.Clusters;
import dev.weir.engine.gateway.rewrite.DialectTranslator;
import dev.weir.engine.gateway.rewrite.ModelExpander;
import dev.weir.engine.gateway.rewrite.StatementCache;
import dev.weir.engine.gateway.rewrite.StatementRewrites;
import dev.weir.engine.gateway.rewrite.TimeTravelExpressions;
import dev.weir.engine.gateway.tracking.QueryRegistry;
import dev.weir.engine.gateway.tracking.TrackedQuery;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.ResultSpool;
import dev.weir.engine.result.SharedResultCache;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.EngineMetrics;
import dev.weir.engine.trino.access.TrinoAccess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Consumer;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/**
 * This node's entry point for SQL. Owns the query threads and hands each request to {@link
 * QueryLifecycle}, on the caller's thread or on one of its own.
 */
public final class SqlGateway implements EngineGateway, AutoCloseable {
  private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(100);
  private static final long CLOSE_SECONDS = 5;
  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(5);

  private final QueryExecution execution;
  private final PreparedExecution prepared;
  private final QueryRegistry registry;
  private final StatementCache statements;
  private final Clusters clusters;
  private final QueryLifecycle lifecycle;
  private final GatewayInspector inspector;
  private final ClusterWarmer warmer;
  private final OnDemandTask progress;
  private final ScheduledThreadPoolExecutor timer;
  private final QueryThreads workers;

  /**
   * Starts a node's gateway.
   *
   * @param translator translates the statements in PostgreSQL's dialect
   * @param sessions resolves table and view names
   * @param clusters run the queries; closed with the gateway
   * @param commands runs statements that are not queries
   * @param spool stores results
   * @param shared the results in the shared cache; null to cache only in this gateway
   * @param finished receives each statement when it finishes, on the statement's thread; must not
   *     block
   * @param allocator allocates all Arrow buffers
   */
  public SqlGateway(
      EngineConfig config,
      ParsedQueryCache queries,
      StatementTranslator translator,
      ModelCatalog models,
      DuckSessions sessions,
      Clusters clusters,
      CommandRunner commands,
      MetaServiceCalls meta,
      ResultSpool spool,
      @Nullable SharedResultCache shared,
      Consumer<FinishedQuery> finished,
      EngineMetrics metrics,
      BufferAllocator allocator) {
    this.clusters = clusters;
    this.statements =
        new StatementCache(
            commands,
            queries,
            config.statement().bytesMax(),
            config.caches().statementBytesMax() / 2);
    this.timer =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("query-timer").factory());
    // Every query cancels its deadline, which would otherwise stay in the queue until it is due.
    timer.setRemoveOnCancelPolicy(true);
    int charsMax = config.statement().bytesMax();
    StatementRewrites rewrites =
        new StatementRewrites(
            new DialectTranslator(
                translator, statements, charsMax, config.caches().statementBytesMax()),
            new ModelExpander(models, queries, statements, sessions, charsMax),
            new TimeTravelExpressions(statements, sessions));
    this.execution =
        new QueryExecution(
            config,
            statements,
            rewrites,
            sessions,
            clusters,
            commands,
            spool,
            shared,
            allocator,
            timer);
    this.prepared =
        new PreparedExecution(
            execution,
            statements,
            new PreparedStore(meta),
            new PreparedArguments(this, rewrites),
            new CommandResults(config, spool, allocator));
    this.registry = new QueryRegistry(config.result().retainedMax(), config.result().keepMillis());
    this.lifecycle =
        new QueryLifecycle(
            execution,
            prepared,
            registry,
            statements,
            clusters.definitions(),
            finished,
            metrics,
            timer);
    this.inspector = new GatewayInspector(clusters, registry);
    this.warmer = new ClusterWarmer(clusters, this::needOf, this::run);
    metrics.watch(inspector::demand);
    this.workers = new QueryThreads(clusters::threadsMax);
    this.progress =
        new OnDemandTask("query-progress", PROGRESS_INTERVAL, SWEEP_INTERVAL, this::publishProgress)
            .on(timer)
            .start();
    registry.onAdd(progress::demand);
  }

  private boolean publishProgress() {
    registry.sweep();
    PeriodicTask.forEach(registry.running(), TrackedQuery::publishProgress);
    return registry.running().iterator().hasNext();
  }

  @Override
  public QueryHandle submit(QueryRequest request) {
    TrackedQuery query = lifecycle.track(request);
    try {
      workers.execute(request.caller().principal(), () -> lifecycle.execute(query, null));
      return query;
    } catch (RejectedExecutionException e) {
      WeirException full =
          new WeirException(
              ErrorCode.QUEUE_FULL,
              "the limit on running and queued queries has been reached",
              "Try again later, or add nodes to the cluster.",
              e);
      lifecycle.refuse(query, query.context().request(), full);
      throw full;
    }
  }

  @Override
  public QueryHandle run(QueryRequest request) {
    return await(lifecycle.track(request));
  }

  @Override
  public QueryHandle runForJson(QueryRequest request) {
    TrackedQuery query = lifecycle.track(request);
    query.expectSingleRead();
    return await(query);
  }

  private QueryHandle await(TrackedQuery query) {
    ClientDisconnect.onDisconnect(query::cancel);
    lifecycle.execute(query, null);
    return requireSuccess(query);
  }

  @Override
  public QueryStatus stream(QueryRequest request, BatchSink sink, Consumer<QueryHandle> started) {
    TrackedQuery query = lifecycle.track(request);
    started.accept(query);
    lifecycle.execute(query, sink);
    return requireSuccess(query).status();
  }

  @Override
  public void streamLocal(
      QueryRequest request, LocalQuery local, BatchSink sink, Consumer<QueryHandle> started) {
    TrackedQuery query = lifecycle.track(request);
    started.accept(query);
    lifecycle.executeLocal(query, local, sink);
    requireSuccess(query);
  }

  private static TrackedQuery requireSuccess(TrackedQuery query) {
    WeirException failure = query.failure();
    if (failure != null) {
      throw failure;
    }
    return query;
  }

  @Override
  public void recordRefusal(QueryRequest request, WeirException reason) {
    lifecycle.recordRefusal(request, reason);
  }

  @Override
  public Descriptor descriptor(QueryRequest request) {
    statements.checkSize(request.sql());
    return prepared.descriptor(numbered(request));
  }

  @Override
  public boolean usesTrino(QueryRequest request) {
    return clusters.definitions().isTrino(request.cluster());
  }

  @Override
  public boolean supportsBatch(QueryRequest request) {
    statements.checkSize(request.sql());
    return execution.supportsBatch(numbered(request));
  }

  @Override
  public Optional<InsertTarget> findInsertTarget(QueryRequest request) {
    ClusterLimits limits = lifecycle.validate(request);
    return limits.isTrino()
        ? Optional.empty()
        : execution.findInsertTarget(lifecycle.context(numbered(request), limits));
  }

  @Override
  public StatementDescription describe(QueryRequest request) {
    ClusterLimits limits = lifecycle.validate(request);
    QueryContext context = lifecycle.context(numbered(request), limits);
    // Only a driver converts its values to the inferred types of the parameters.
    if (!request.origin().kind().isDriver() || !request.parameters().isEmpty()) {
      return prepared.describe(context, limits);
    }
    return ParameterTypes.describeWithGuesses(() -> prepared.describe(context, limits));
  }

  @Override
  public void expectQuery(@Nullable String cluster, Duration delay) {
    clusters.expectQuery(cluster, delay);
  }

  @Override
  public void warm(List<QueryRequest> shown, List<QueryRequest> hidden) {
    warmer.warm(shown, hidden);
  }

  private ClusterWarmer.Need needOf(QueryRequest request) {
    ClusterLimits limits = lifecycle.validate(request);
    return execution.needOf(lifecycle.context(numbered(request), limits), limits);
  }

  @Override
  public StatementDescription describeAfter(Removal removal, QueryRequest request) {
    ClusterLimits limits = lifecycle.validate(request);
    return execution.describeAfter(removal, lifecycle.context(numbered(request), limits), limits);
  }

  private static QueryRequest numbered(QueryRequest request) {
    return NamedParameters.of(request.sql()).applyTo(request);
  }

  public GatewayInspector inspector() {
    return inspector;
  }

  /** Returns the issuer of the credentials with which Trino calls this gateway. */
  public TrinoAccess trinoAccess() {
    return clusters.trino().access();
  }

  /** Returns the number of accepted statements that have not finished, including commands. */
  public int running() {
    return registry.runningCount();
  }

  @Override
  public Optional<QueryHandle> find(String queryId, Caller caller) {
    return registry.find(queryId, caller);
  }

  @Override
  public List<QueryStatus> history(Caller caller, int limit) {
    return registry.list(caller, limit);
  }

  @Override
  public List<GatewayReport> inspect(Caller caller) {
    return List.of(inspector.report(caller));
  }

  @Override
  public List<TableUseLog> listTableUses(Map<String, Long> known) {
    return List.of(lifecycle.listTableUses(known));
  }

  /**
   * Fails all running statements with UNAVAILABLE. Called while the servers are still open, so that
   * clients receive the error instead of a reset stream.
   */
  public void abortRunning() {
    for (TrackedQuery query : registry.running()) {
      query
          .canceller()
          .stop(
              new WeirException(
                  ErrorCode.UNAVAILABLE,
                  "the node is shutting down",
                  "Run the statement again in a few seconds."));
    }
  }

  /** Aborts running statements and releases all results. */
  @Override
  public void close() {
    warmer.close();
    abortRunning();
    workers.shutdown();
    try {
      boolean ignored = workers.awaitTermination(Duration.ofSeconds(CLOSE_SECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    progress.close();
    timer.shutdownNow();
    registry.clear();
    execution.close();
  }
}
