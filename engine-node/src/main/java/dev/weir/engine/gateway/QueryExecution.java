package dev.weir.engine.gateway;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.SessionCommand;
import dev.weir.engine.analyzer.command.SetCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.command.UseClusterCommand;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.command.WriteScheduler;
import dev.weir.engine.execution.duckdb.DuckSession;
import dev.weir.engine.execution.duckdb.DuckSessions;
import dev.weir.engine.execution.duckdb.SessionDescription;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.CommandRows;
import dev.weir.engine.result.ResultSpool;
import dev.weir.engine.result.ResultSpool.ResultWriter;
import dev.weir.engine.result.SharedResultCache;
import dev.weir.engine.result.StoredResult;
import dev.weir.engine.session.QueryContext;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Executes a statement: parses, resolves and authorizes it, checks the result cache, waits for
 * admission, runs it, and stores or streams the result. Thread-safe; each statement executes on a
 * single thread.
 */
final class QueryExecution implements AutoCloseable {
  /** Maximum number of retries after a statement's compute node is lost. */
  static final int LOST_NODES_MAX = 2;

  /**
   * The kinds of client that keep a session, and can therefore apply USE CLUSTER to their later
   * statements.
   */
  private static final Set<Origin.Kind> SESSION_ORIGINS =
      Set.of(Origin.Kind.CLI, Origin.Kind.CONSOLE, Origin.Kind.FLIGHT_SQL);

  private final EngineConfig config;
  private final StatementCache statements;
  private final DuckSessions sessions;
  private final Clusters clusters;
  private final CommandRunner commands;
  private final ResultSpool spool;
  private final ResultCache cache;
  private final BufferAllocator allocator;
  private final ScheduledExecutorService deadlines;
  private final ExplainThreads explainThreads = new ExplainThreads();

  /**
   * Creates the executor.
   *
   * @param sessions resolves table and view names
   * @param clusters run the queries; closed with this object
   * @param shared the result cache in the object store, which outlives the process; null if
   *     disabled
   * @param allocator allocates the results of commands
   */
  QueryExecution(
      EngineConfig config,
      StatementCache statements,
      DuckSessions sessions,
      Clusters clusters,
      CommandRunner commands,
      ResultSpool spool,
      @Nullable SharedResultCache shared,
      BufferAllocator allocator,
      ScheduledExecutorService deadlines) {
    this.config = config;
    this.statements = statements;
    this.sessions = sessions;
    this.clusters = clusters;
    this.commands = commands;
    this.spool = spool;
    this.cache =
        new ResultCache(
            clusters.definitions()::resultCacheBytesMax,
            config.caches().resultEntryBytesMax(),
            shared);
    this.allocator = allocator;
    this.deadlines = deadlines;
  }

  /**
   * Runs the query to completion.
   *
   * @param sink receives the rows; null to write them to the spool
   * @throws WeirException if the query fails or is cancelled
   */
  void execute(TrackedQuery query, @Nullable BatchSink sink) {
    query.canceller().check();
    query.moveTo(QueryState.PLANNING);
    Caller caller = query.context().caller();
    switch (statements.load(query.context().request().sql())) {
      // ROLLBACK must also succeed for a transaction that has expired.
      case StatementCache.CommandStatement(SessionCommand command) ->
          executeCommand(query, command, sink);
      case StatementCache.CommandStatement commandStatement -> {
        query.kind(commandStatement.command().kind());
        try (CommandRunner.Activity activity = commands.enter(caller)) {
          executeCommand(query, commandStatement.command(), sink);
        }
      }
      case StatementCache.QueryStatement select -> {
        try (CommandRunner.Activity activity = commands.enter(caller)) {
          executeQuery(query, select.parsed(), sink);
        }
      }
    }
  }

  private void executeQuery(
      TrackedQuery query, ParsedStatement statement, @Nullable BatchSink sink) {
    QueryContext context = query.context();
    query.kind(statement.mode() == Dialect.Mode.RUN ? "SELECT" : "EXPLAIN");
    Resolution resolution = resolve(query, statement);
    query.resolved(resolution);
    if (statement.mode() == Dialect.Mode.RUN) {
      query.use().recordReads(resolution);
    }
    long rowsMax = rowsMax(context, sink != null);
    ResultKey key =
        cache.isEnabled() && isCacheable(context, statement, resolution)
            ? ResultKey.of(statement, context, resolution, rowsMax)
            : null;
    ResultCache.Entry cached = key == null ? null : cache.load(key);
    query.meter().planned(query.meter().elapsedNanos());
    if (cached != null) {
      serveFromCache(query, cached, sink);
      return;
    }
    StatementTask task =
        new StatementTask(
            context, statement, resolution, explainThreads.find(context.caller()), null);
    ScheduledFuture<?> deadline = armDeadline(query);
    try {
      int lost = 0;
      while (true) {
        try {
          runOnce(query, task, sink, rowsMax, key);
          return;
        } catch (NodeLostException e) {
          query.canceller().check();
          lost += e.node() == null ? 0 : 1;
          requireRetryable(e, lost, sink != null);
        }
      }
    } finally {
      deadline.cancel(false);
    }
  }

  /**
   * Resolves the statement's names. Interruptible, because reading table metadata blocks while the
   * object store is unreachable.
   */
  private Resolution resolve(TrackedQuery query, ParsedStatement statement) {
    ScheduledFuture<?> deadline = armDeadline(query);
    try {
      query.canceller().enterWait();
      return sessions.resolve(query.context(), statement);
    } finally {
      query.canceller().leaveWait();
      deadline.cancel(false);
    }
  }

  /** Waits for an admission slot and makes one attempt to run the query. */
  private void runOnce(
      TrackedQuery query,
      StatementTask task,
      @Nullable BatchSink sink,
      long rowsMax,
      @Nullable ResultKey key)
      throws NodeLostException {
    Cluster cluster = clusters.find(task.context().request().cluster());
    try (AdmissionController.Permit permit =
        admit(query, cluster.admission(), sink == null ? key : null)) {
      ResultCache.Entry cachedMeanwhile = key == null ? null : cache.find(key);
      if (cachedMeanwhile != null) {
        serveFromCache(query, cachedMeanwhile, sink);
        return;
      }
      StoredResult stored = run(query, cluster, task, sink, rowsMax, key != null);
      if (key != null && stored != null) {
        cache.put(key, stored, query.meter().stats());
      }
      if (sink != null && stored != null) {
        stored.close();
        stored = null;
      }
      query.succeed(stored);
    }
  }

  /**
   * Throws if a query whose compute node was lost must not be retried. A streamed query is retried
   * only before its first row is sent. No query is retried more than twice, because the query
   * itself may be crashing the nodes.
   */
  private static void requireRetryable(NodeLostException e, int lost, boolean streamed) {
    if (streamed && e.started()) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          e.getMessage() + " while the result was being streamed",
          "Run the query again.",
          e);
    }
    if (lost > LOST_NODES_MAX) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          lost + " compute nodes were lost while running the query, most recently " + e.node(),
          "Check the cluster's status and the logs of its nodes.",
          e);
    }
  }

  private static boolean isCacheable(
      QueryContext context, ParsedStatement statement, Resolution resolution) {
    return context.request().useCache() && StatementTask.isRepeatable(statement, resolution);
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
      throw sinkFailure(e, true);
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
    QueryAttempt run =
        new QueryAttempt(
            query,
            cluster.runner(),
            task.withCluster(limits.definition()),
            rowsMax,
            config.statement().columnsMax());
    try {
      return sink == null ? runSpooled(query, run) : runStreamed(query, run, sink, cacheResult);
    } catch (WeirException e) {
      throw LimitErrors.withMemory(e, limits);
    }
  }

  private StoredResult runSpooled(TrackedQuery query, QueryAttempt run) throws NodeLostException {
    try (ResultWriter writer = spool.open(query.id(), config.result().bytesMax())) {
      boolean truncated = run.runInto(writer);
      return writer.finish(truncated);
    } catch (IOException e) {
      throw sinkFailure(e, false);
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
      throw sinkFailure(e, true);
    }
  }

  private void executeCommand(TrackedQuery query, Command command, @Nullable BatchSink sink) {
    query.kind(command.kind());
    query.use().auditAs(AuditObjects.of(command, query.context()));
    ScheduledFuture<?> deadline = armDeadline(query);
    try {
      // A write is admitted by its scheduler, once it is known where the write runs.
      CommandResult result =
          WriteScheduler.schedules(command)
              ? runCommand(query, command)
              : admitAndRun(query, command);
      if (command instanceof SetCommand set) {
        explainThreads.put(query.context().caller(), set.maxThreads());
      }
      if (sink != null) {
        CommandRows.write(result, allocator, sink);
        query.columns(result.columns());
        query.succeed(null);
        return;
      }
      try (ResultWriter writer = spool.open(query.id(), config.result().bytesMax())) {
        CommandRows.write(result, allocator, writer);
        query.meter().returned(result.rows().size(), 0);
        query.succeed(writer.finish(false));
      }
    } catch (IOException e) {
      throw sinkFailure(e, sink != null);
    } finally {
      deadline.cancel(false);
    }
  }

  private CommandResult admitAndRun(TrackedQuery query, Command command) {
    try (AdmissionController.Permit permit = admit(query, clusters.commands(), null)) {
      query.moveTo(QueryState.RUNNING);
      return runCommand(query, command);
    }
  }

  private CommandResult runCommand(TrackedQuery query, Command command) {
    if (command instanceof UseClusterCommand use) {
      return useCluster(use, query.context());
    }
    CommandProgress progress = new CommandProgress(query);
    try {
      query.canceller().enterWait();
      return commands.run(command, query.context(), progress);
    } catch (InterruptedException e) {
      throw interrupted(query);
    } finally {
      progress.finish();
      query.canceller().leaveWait();
    }
  }

  /**
   * Executes USE CLUSTER by validating the cluster name. The gateway has no sessions, so the client
   * must send the name with its later statements.
   */
  private CommandResult useCluster(UseClusterCommand use, QueryContext context) {
    if (!SESSION_ORIGINS.contains(context.origin().kind())) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "USE CLUSTER needs a session, and this request has none",
          "Name the cluster in the field 'cluster' of the request, or in spec.computeClusterRef of the resource.");
    }
    String name = clusters.definitions().resolve(use.cluster());
    return new CommandResult(
        List.of(new ResultColumn("cluster", "VARCHAR", false)), List.of(List.of(name)), -1);
  }

  /**
   * Waits until admission control lets the query run.
   *
   * @param resultKey the result cache key, which makes identical queries wait for this one; null
   *     for a streamed query, because its client may read slowly
   */
  private AdmissionController.Permit admit(
      TrackedQuery query, AdmissionController admission, @Nullable ResultKey resultKey) {
    long start = System.nanoTime();
    query.moveTo(QueryState.QUEUED);
    Instant deadline = query.context().deadline();
    try {
      query.canceller().enterWait();
      return admission.acquire(
          query.context().caller().principal(),
          resultKey,
          () -> Duration.between(Instant.now(), deadline).toNanos());
    } catch (InterruptedException e) {
      throw interrupted(query);
    } finally {
      query.canceller().leaveWait();
      query.meter().queued(System.nanoTime() - start);
    }
  }

  private static WeirException interrupted(TrackedQuery query) {
    WeirException reason = query.canceller().reason();
    if (reason == null) {
      // The query was not cancelled, so the interrupt means that the executor is shutting down.
      Thread.currentThread().interrupt();
      return new WeirException(ErrorCode.CANCELLED, "the query was interrupted");
    }
    return reason;
  }

  private ScheduledFuture<?> armDeadline(TrackedQuery query) {
    long millis = Duration.between(Instant.now(), query.context().deadline()).toMillis();
    return deadlines.schedule(
        () ->
            query
                .canceller()
                .stop(
                    new WeirException(
                        ErrorCode.DEADLINE_EXCEEDED,
                        "the query exceeded its deadline",
                        "Read less data, or increase the statement timeout.")),
        Math.max(0, millis),
        TimeUnit.MILLISECONDS);
  }

  private long rowsMax(QueryContext context, boolean streamed) {
    long limit = streamed ? 0 : config.result().rowsMax();
    long requested = context.request().rowsMax();
    return requested <= 0 ? limit : limit == 0 ? requested : Math.min(requested, limit);
  }

  private static WeirException sinkFailure(IOException e, boolean streamed) {
    boolean full = e instanceof FileSystemException file && isDiskFull(file);
    if (full) {
      return new WeirException(
          ErrorCode.DISK_FULL,
          "there is no disk space left for the result",
          "Free up disk space, or return fewer rows.",
          e);
    }
    return new WeirException(
        streamed ? ErrorCode.CANCELLED : ErrorCode.INTERNAL,
        streamed ? "the client disconnected" : "the result cannot be stored: " + e.getMessage(),
        null,
        e);
  }

  private static boolean isDiskFull(FileSystemException e) {
    return e.getReason() != null && e.getReason().contains("No space left");
  }

  /**
   * Returns the statement kind (see {@link StatementDescription#kind()}) without resolving any
   * names.
   */
  String kind(String sql) {
    return switch (statements.load(sql)) {
      case StatementCache.CommandStatement commandStatement -> commandStatement.command().kind();
      case StatementCache.QueryStatement select -> SessionDescription.KIND;
    };
  }

  /** Implements {@link EngineGateway#supportsBatch}. */
  boolean supportsBatch(String sql) {
    return statements.load(sql) instanceof StatementCache.CommandStatement commandStatement
        && commands.supportsBatch(commandStatement.command());
  }

  /** Describes a statement's result from table schemas alone, without reading data files. */
  StatementDescription describe(QueryContext context) {
    return switch (statements.load(context.request().sql())) {
      case StatementCache.CommandStatement commandStatement ->
          new StatementDescription(
              commandStatement.command().kind(),
              columns(commandStatement.command(), context),
              commands.parameterTypes(commandStatement.command(), context),
              List.of(),
              null);
      case StatementCache.QueryStatement select -> describe(context, select.parsed());
    };
  }

  /**
   * Returns a command's result columns. For SHOW and DESCRIBE this runs the command, which is safe
   * because they only read the catalog.
   */
  private List<ResultColumn> columns(Command command, QueryContext context) {
    if (!(command instanceof ShowCommand || command instanceof DynamicTableCommand.Show)) {
      return List.of();
    }
    try {
      return commands.run(command, context, (rows, bytes, percent) -> {}).columns();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.CANCELLED, "the statement was interrupted", null, e);
    }
  }

  private StatementDescription describe(QueryContext context, ParsedStatement statement) {
    Resolution resolution = sessions.resolve(context, statement);
    try (DuckSession session = sessions.openEmpty(context, statement, resolution)) {
      return SessionDescription.describe(session, context.request().parameters());
    }
  }

  @Override
  public void close() {
    clusters.close();
    cache.clear();
  }
}
