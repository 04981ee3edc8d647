package dev.weir.engine.gateway;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.contracts.tracing.Tracing;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.UseClusterCommand;
import dev.weir.engine.analyzer.lineage.StatementUsage;
import dev.weir.engine.analyzer.lineage.TableUsageBuffer;
import dev.weir.engine.analyzer.parse.StatementParser;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.execution.duckdb.DuckSessions;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.ResultSpool;
import dev.weir.engine.result.SharedResultCache;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.DemandSnapshot;
import dev.weir.engine.task.EngineMetrics;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.engine.trino.access.TrinoAccess;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's entry point for SQL. Creates the context of each query, tracks the query, and
 * delegates its execution to {@link QueryExecution}.
 */
public final class SqlGateway implements EngineGateway, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SqlGateway.class);
  private static final long PROGRESS_INTERVAL_MILLIS = 100;
  private static final long IDLE_THREAD_SECONDS = 30;
  private static final long CLOSE_SECONDS = 5;

  /** The longest timeout for a query of a background job. */
  private static final long JOB_MILLIS_MAX = Duration.ofHours(24).toMillis();

  private final QueryExecution execution;
  private final QueryRegistry registry;
  private final StatementCache statements;
  private final Clusters clusters;
  private final Consumer<FinishedQuery> finished;
  private final EngineMetrics metrics;
  private final TableUsageBuffer uses = new TableUsageBuffer();
  private final ScheduledExecutorService timer;
  private final ThreadPoolExecutor workers;

  /**
   * Starts a node's gateway.
   *
   * @param sessions resolves table and view names
   * @param clusters run the queries; closed with the gateway
   * @param commands runs statements that are not queries
   * @param spool stores results
   * @param shared the result cache in the object store, which outlives the process; null if
   *     disabled
   * @param finished receives each statement when it finishes, on the statement's thread; must not
   *     block
   * @param allocator allocates all Arrow buffers
   */
  public static SqlGateway start(
      EngineConfig config,
      StatementParser parser,
      DuckSessions sessions,
      Clusters clusters,
      CommandRunner commands,
      ResultSpool spool,
      @Nullable SharedResultCache shared,
      Consumer<FinishedQuery> finished,
      EngineMetrics metrics,
      BufferAllocator allocator) {
    metrics.watch(() -> demand(clusters));
    StatementCache statements =
        new StatementCache(
            commands, parser, config.statement().bytesMax(), config.caches().statementBytesMax());
    ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("query-timer").factory());
    // Every query cancels its deadline, which would otherwise stay in the queue until it is due.
    timer.setRemoveOnCancelPolicy(true);
    QueryExecution execution =
        new QueryExecution(
            config, statements, sessions, clusters, commands, spool, shared, allocator, timer);
    QueryRegistry registry =
        new QueryRegistry(config.result().retainedMax(), config.result().keepMillis());
    return new SqlGateway(execution, registry, statements, clusters, finished, metrics, timer);
  }

  private SqlGateway(
      QueryExecution execution,
      QueryRegistry registry,
      StatementCache statements,
      Clusters clusters,
      Consumer<FinishedQuery> finished,
      EngineMetrics metrics,
      ScheduledExecutorService timer) {
    this.finished = finished;
    this.execution = execution;
    this.registry = registry;
    this.statements = statements;
    this.clusters = clusters;
    this.metrics = metrics;
    this.timer = timer;
    // One thread per running or queued query. The executor has no queue, so that all queuing
    // happens in admission control, which is fair.
    this.workers =
        new ThreadPoolExecutor(
            0,
            clusters.threadsMax(),
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("query-", 0).factory());
    var unused =
        timer.scheduleWithFixedDelay(
            this::publishProgress,
            PROGRESS_INTERVAL_MILLIS,
            PROGRESS_INTERVAL_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  @Override
  public QueryHandle submit(QueryRequest request) {
    TrackedQuery query = track(request);
    try {
      workers.setMaximumPoolSize(clusters.threadsMax());
      workers.execute(Tracing.wrap(() -> execute(query, null)));
      return query;
    } catch (RejectedExecutionException e) {
      registry.remove(query);
      query.canceller().end();
      throw new WeirException(
          ErrorCode.QUEUE_FULL,
          "the limit on running and queued queries has been reached",
          "Try again later, or add nodes to the cluster.",
          e);
    }
  }

  @Override
  public QueryHandle run(QueryRequest request) {
    TrackedQuery query = track(request);
    execute(query, null);
    return requireSuccess(query);
  }

  @Override
  public QueryHandle runForJson(QueryRequest request) {
    TrackedQuery query = track(request);
    query.expectSingleRead();
    execute(query, null);
    return requireSuccess(query);
  }

  @Override
  public QueryStatus stream(QueryRequest request, BatchSink sink, Consumer<QueryHandle> started) {
    TrackedQuery query = track(request);
    started.accept(query);
    execute(query, sink);
    return requireSuccess(query).status();
  }

  @Override
  public void streamLocal(
      QueryRequest request, LocalQuery local, BatchSink sink, Consumer<QueryHandle> started) {
    TrackedQuery query = track(request);
    started.accept(query);
    QuerySpans.trace(
        query, () -> executeInSpan(query, () -> execution.executeLocal(query, local, sink)));
    requireSuccess(query);
  }

  private static TrackedQuery requireSuccess(TrackedQuery query) {
    WeirException failure = query.failure();
    if (failure != null) {
      throw failure;
    }
    return query;
  }

  private TrackedQuery track(QueryRequest request) {
    ClusterLimits limits = validate(request);
    NamedParameters named = NamedParameters.of(request.sql());
    named.requireValues(request);
    StatementUsage use = new StatementUsage();
    TrackedQuery query =
        new TrackedQuery(
            context(named.applyTo(request), limits),
            request.sql(),
            limits,
            new QueryCanceller(timer),
            use,
            finalStatus -> recordFinished(request.caller(), limits.name(), finalStatus, use));
    registry.add(query);
    return query;
  }

  private void recordFinished(
      Caller caller, String cluster, QueryStatus finalStatus, StatementUsage use) {
    if (QueryRegistry.isPoll(finalStatus)) {
      return;
    }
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
  private QueryContext context(QueryRequest request, ClusterLimits limits) {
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
  private ClusterLimits validate(QueryRequest request) {
    statements.checkSize(request.sql());
    ClusterDefinitions definitions = clusters.definitions();
    try {
      return definitions.limits(definitions.resolve(request.cluster()));
    } catch (WeirException unknown) {
      // Accept USE CLUSTER even if the request's current cluster was deleted, so that the client
      // can select another cluster.
      if (UseClusterCommand.KIND.equals(execution.kind(request))) {
        return definitions.limits(definitions.resolve(null));
      }
      throw unknown;
    }
  }

  /** Executes a query on this thread and always leaves it in a final state. */
  private void execute(TrackedQuery query, @Nullable BatchSink sink) {
    QuerySpans.trace(query, () -> executeInSpan(query, () -> execution.execute(query, sink)));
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

  private void publishProgress() {
    registry.sweep();
    for (TrackedQuery query : registry.running()) {
      query.publishProgress();
    }
  }

  @Override
  public String kind(QueryRequest request) {
    statements.checkSize(request.sql());
    return execution.kind(numbered(request));
  }

  @Override
  public boolean usesTrino(QueryRequest request) {
    return clusters.definitions().isTrino(request.cluster());
  }

  @Override
  public boolean offersFlightTransactions() {
    return clusters.definitions().offersFlightTransactions();
  }

  @Override
  public boolean supportsBatch(QueryRequest request) {
    statements.checkSize(request.sql());
    return execution.supportsBatch(numbered(request));
  }

  @Override
  public StatementDescription describe(QueryRequest request) {
    ClusterLimits limits = validate(request);
    return execution.describe(context(numbered(request), limits), limits);
  }

  private static QueryRequest numbered(QueryRequest request) {
    return NamedParameters.of(request.sql()).applyTo(request);
  }

  /** Returns the current demand on each cluster. */
  public List<DemandSnapshot> demand() {
    return demand(clusters);
  }

  /**
   * Returns the state of every cluster of the warehouse, sorted by name. May call the meta service.
   */
  public List<ClusterDirectory.Cluster> clusters() {
    return clusters.definitions().names().stream()
        .map(name -> clusters.find(name).demand())
        .map(
            demand ->
                new ClusterDirectory.Cluster(
                    demand.cluster(),
                    demand.nodes(),
                    demand.nodes() > 0 ? "Running" : "Suspended",
                    demand.running(),
                    demand.queued()))
        .toList();
  }

  /**
   * Returns the times at which the running statements of at least an age selected their snapshots:
   * a query does so when it is submitted, and a write when it leaves the queue.
   */
  public List<Instant> snapshotTimes(Duration ageMin) {
    Instant latest = Instant.now().minus(ageMin);
    List<Instant> times = new ArrayList<>();
    for (TrackedQuery query : registry.running()) {
      Instant submitted = query.context().submitted();
      if (!submitted.isAfter(latest)) {
        times.add(submitted);
        times.add(submitted.plus(query.meter().stats().queuedMicros(), ChronoUnit.MICROS));
      }
    }
    return times;
  }

  /** Returns the nodes of a cluster that own a table. May call the meta service. */
  public ClusterDirectory.Owners owners(
      @Nullable String cluster, String tableUuid, int replication) {
    return clusters.find(cluster).runner().owners(tableUuid, replication);
  }

  /** Returns the issuer of the credentials with which Trino calls this gateway. */
  public TrinoAccess trinoAccess() {
    return clusters.trino().access();
  }

  /** Returns the number of accepted statements that have not finished, including commands. */
  public int running() {
    return registry.runningCount();
  }

  private static List<DemandSnapshot> demand(Clusters clusters) {
    return clusters.all().stream().map(Cluster::demand).toList();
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
    return List.of(GatewayInspector.report(clusters, registry, caller));
  }

  @Override
  public List<TableUseLog> listTableUses(Map<String, Long> known) {
    return List.of(uses.after(known));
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
    abortRunning();
    workers.shutdown();
    try {
      boolean ignored = workers.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    timer.shutdownNow();
    registry.clear();
    execution.close();
  }
}
