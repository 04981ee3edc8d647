package dev.weir.engine.gateway;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.Removal;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.InsertTarget;
import dev.weir.engine.analyzer.model.ModelQueries;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.resolve.RemovalPreview;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.execution.statement.DuckSession;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.execution.statement.SessionDescription;
import dev.weir.engine.gateway.cache.ResultCache;
import dev.weir.engine.gateway.cluster.ClusterWarmer;
import dev.weir.engine.gateway.cluster.Clusters;
import dev.weir.engine.gateway.cluster.HealthCheck;
import dev.weir.engine.gateway.rewrite.AssignmentCatalog;
import dev.weir.engine.gateway.rewrite.RewrittenRequest;
import dev.weir.engine.gateway.rewrite.SequenceRequests;
import dev.weir.engine.gateway.rewrite.StatementCache;
import dev.weir.engine.gateway.rewrite.StatementRewrites;
import dev.weir.engine.gateway.tracking.QueryWaits;
import dev.weir.engine.gateway.tracking.TrackedQuery;
import dev.weir.engine.gateway.trino.TrinoDescriber;
import dev.weir.engine.gateway.trino.TrinoWrites;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.ResultSpool;
import dev.weir.engine.result.SharedResultCache;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SequenceScope;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.ClusterLimits;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites and parses a statement, and passes it to {@link SelectExecution} or {@link
 * CommandExecution}. Thread-safe; each statement executes on a single thread.
 */
final class QueryExecution implements AutoCloseable {
  private static final int SEQUENCE_SCANS_MAX = 1;
  private static final int QUEUED_SEQUENCE_SCANS_MAX = 100;
  private final StatementCache statements;
  private final StatementRewrites rewrites;

  /** Keeps the scans that call sequences from taking all of the gateway's slots for commands. */
  private final AdmissionController sequenceScans =
      new AdmissionController(SEQUENCE_SCANS_MAX, QUEUED_SEQUENCE_SCANS_MAX);

  private final DuckSessions sessions;
  private final Clusters clusters;
  private final ClusterUse clusterUse;
  private final CommandRunner commands;
  private final ResultCache cache;
  private final SelectExecution selects;
  private final CommandExecution commandExecution;
  private final LocalExecution localExecution;

  /**
   * Creates the executor.
   *
   * @param sessions resolves table and view names
   * @param clusters run the queries; closed with this object
   * @param shared the results in the shared cache; null to cache only in this gateway
   * @param allocator allocates the results of commands
   */
  QueryExecution(
      EngineConfig config,
      StatementCache statements,
      StatementRewrites rewrites,
      DuckSessions sessions,
      Clusters clusters,
      CommandRunner commands,
      ResultSpool spool,
      @Nullable SharedResultCache shared,
      BufferAllocator allocator,
      ScheduledExecutorService deadlines) {
    this.statements = statements;
    this.rewrites = rewrites;
    this.sessions = sessions;
    this.clusters = clusters;
    this.clusterUse = new ClusterUse(clusters.definitions());
    this.commands = commands;
    this.cache =
        new ResultCache(
            clusters.definitions()::resultCacheBytesMax,
            config.caches().resultEntryBytesMax(),
            shared);
    QueryWaits waits = new QueryWaits(deadlines);
    ExplainThreads explainThreads = new ExplainThreads();
    this.selects =
        new SelectExecution(config, sessions, clusters, spool, cache, waits, explainThreads);
    this.localExecution = new LocalExecution(config, clusters, spool, waits);
    this.commandExecution =
        new CommandExecution(
            config, sessions, clusters, commands, spool, allocator, waits, explainThreads);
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
    QueryContext written = query.context();
    TrackedQuery unused =
        rewrite(
            written,
            query.limits(),
            rewritten -> {
              query.rewritten(
                  written
                      .withRequest(rewritten.request())
                      .withTranslated(written.request().dialect() != SqlDialect.DUCKDB));
              query.context().checkDifferences(rewritten.differences()).forEach(query::warn);
              executeRewritten(query, sink);
              return query;
            });
  }

  private <T> T rewrite(
      QueryContext context, ClusterLimits limits, Function<RewrittenRequest, T> action) {
    boolean trino = limits.isTrino();
    return rewrites.apply(
        context,
        trino,
        request ->
            new AssignmentCatalog(
                context.withRequest(request),
                trino,
                rewrites,
                statements,
                commands,
                query -> describe(query, limits)),
        action);
  }

  /** Applies an action to a statement that is rewritten and parsed, but does not run. */
  private <T> T inspect(
      QueryContext context,
      ClusterLimits limits,
      BiFunction<QueryContext, StatementCache.Statement, T> action) {
    return rewrite(
        context,
        limits,
        rewritten ->
            action.apply(
                context.withRequest(rewritten.request()),
                parse(rewritten.request(), limits.isTrino())));
  }

  private <T> T translate(QueryRequest request, Function<QueryRequest, T> action) {
    return rewrites.translate(request, clusters.definitions().isTrino(request.cluster()), action);
  }

  private void executeRewritten(TrackedQuery query, @Nullable BatchSink sink) {
    Caller caller = query.context().caller();
    StatementCache.Statement parsed = parse(query.context().request(), query.limits().isTrino());
    switch (parsed) {
      case StatementCache.CommandStatement(Command command) -> {
        Descriptor statement = command.descriptor();
        query.parsed(statement);
        clusterUse.authorize(query.context().request(), parsed);
        // ROLLBACK must also succeed for a transaction that has expired.
        boolean control = statement.transaction() == Descriptor.InTransaction.CONTROL;
        try (CommandRunner.Activity activity = control ? () -> {} : commands.enter(caller)) {
          commandExecution.execute(query, command, sink);
        }
      }
      case StatementCache.QueryStatement select -> {
        clusterUse.authorize(query.context().request(), parsed);
        try (CommandRunner.Activity activity = commands.enter(caller)) {
          if (caller.inTransaction()) {
            commandExecution.applyBacklogs(query, Descriptor.QUERY);
          }
          executeSelect(query, select.parsed(), sink);
        }
      }
    }
  }

  private void executeSelect(TrackedQuery query, ParsedStatement select, @Nullable BatchSink sink) {
    if (!SequenceCalls.areEvaluated(select)) {
      selects.execute(query, select, sink);
      return;
    }
    if (SequenceCalls.changesSequence(select)) {
      SequenceRequests.requireWriter(query.context());
    }
    query.context().checkDifferences(SequenceCalls.warnings(select)).forEach(query::warn);
    boolean scans = clusters.hasRemoteNodes() && SequenceRequests.scans(select);
    try (AdmissionController.Permit permit =
        scans ? QueryWaits.admit(query, sequenceScans, null) : null) {
      var unused =
          SequenceScope.run(
              commands.openSequences(query.context()),
              () -> {
                selects.execute(query, select, sink);
                return query;
              });
    }
  }

  /** Like {@link #execute}, for a query that the gateway answers itself. */
  void executeLocal(TrackedQuery query, LocalQuery local, BatchSink sink) {
    try (CommandRunner.Activity activity = commands.enter(query.context().caller())) {
      localExecution.execute(query, local, sink);
    }
  }

  /** Fails a statement that was refused before it could run. */
  void refuse(TrackedQuery query, QueryRequest request, WeirException reason) {
    try {
      statements.checkSize(request.sql());
      query.parsed(
          translate(request.withCluster(query.limits().name()), this::descriptorOfTranslated));
    } catch (WeirException unparsed) {
      // The statement has no kind, and is redacted as after any syntax error.
    }
    throw reason;
  }

  /** Implements {@link EngineGateway#descriptor}. */
  Descriptor descriptor(QueryRequest request) {
    // A command is translated only when the casts of its assignments are known.
    return statements
        .findCommand(request.sql())
        .map(Command::descriptor)
        .orElseGet(() -> translate(request, this::descriptorOfTranslated));
  }

  private Descriptor descriptorOfTranslated(QueryRequest request) {
    String sql = request.sql();
    // A query on a model can be parsed only after its expansion.
    if (ModelQueries.mayOccurIn(sql) && statements.findCommand(sql).isEmpty()) {
      return SequenceCalls.occurIn(sql) ? Descriptor.SEQUENCE_QUERY : Descriptor.QUERY;
    }
    return switch (parse(request, clusters.definitions().isTrino(request.cluster()))) {
      case StatementCache.CommandStatement(Command command) -> command.descriptor();
      case StatementCache.QueryStatement(ParsedStatement query) ->
          SequenceCalls.changesSequence(query) ? Descriptor.SEQUENCE_QUERY : Descriptor.QUERY;
    };
  }

  /** Implements {@link EngineGateway#supportsBatch}. */
  boolean supportsBatch(QueryRequest request) {
    return translate(request, translated -> statements.findCommand(translated.sql()))
        .filter(commands::supportsBatch)
        .isPresent();
  }

  /** Implements {@link EngineGateway#findInsertTarget}. */
  Optional<InsertTarget> findInsertTarget(QueryContext context) {
    return translate(
        context.request(), request -> findTranslatedInsertTarget(context.withRequest(request)));
  }

  private Optional<InsertTarget> findTranslatedInsertTarget(QueryContext context) {
    if (!(statements.findCommand(context.request().sql()).orElse(null)
        instanceof DataCommand.Insert insert)) {
      return Optional.empty();
    }
    context.caller().requireNoViewer();
    try (CommandRunner.Activity activity = commands.enter(context.caller())) {
      commandExecution.beforeDescribe(context, insert.descriptor());
      return commands.findInsertTarget(insert, context);
    }
  }

  /** Describes a statement's result from table schemas alone, without reading data files. */
  StatementDescription describe(QueryContext context, ClusterLimits limits) {
    return inspect(
        context,
        limits,
        (rewritten, statement) -> {
          clusterUse.authorize(rewritten.request(), statement);
          StatementDescription description = describeStatement(rewritten, limits, statement);
          return rewritten.origin().equals(Origin.EXPORT)
                  && statement instanceof StatementCache.QueryStatement(ParsedStatement query)
              ? description.withResultKey(selects.findResultKey(rewritten, limits, query))
              : description;
        });
  }

  private StatementDescription describeStatement(
      QueryContext context, ClusterLimits limits, StatementCache.Statement statement) {
    return switch (statement) {
      case StatementCache.CommandStatement(Command command) ->
          limits.isTrino()
              ? describeOnTrino(context, limits, command)
              : commandExecution.describe(context, command);
      case StatementCache.QueryStatement(ParsedStatement query) -> {
        commandExecution.beforeDescribe(context, Descriptor.QUERY);
        yield limits.isTrino() && !selects.runsInGateway(context, query)
            ? new TrinoDescriber(sessions, clusters.trino(), clusters::find)
                .describe(context, limits, query)
            : selects.describe(context, query);
      }
    };
  }

  /** Returns the part of its cluster that a query would need; nothing for any other statement. */
  ClusterWarmer.Need needOf(QueryContext context, ClusterLimits limits) {
    return inspect(
        context,
        limits,
        (rewritten, statement) -> {
          clusterUse.authorize(rewritten.request(), statement);
          return statement instanceof StatementCache.QueryStatement(ParsedStatement query)
                  && query.mode() == Dialect.Mode.RUN
              ? selects.needOf(rewritten, limits, query)
              : ClusterWarmer.Need.NOTHING;
        });
  }

  /** Implements {@link SqlGateway#describeAfter}. */
  StatementDescription describeAfter(Removal removal, QueryContext context, ClusterLimits limits) {
    return inspect(
        context,
        limits,
        (rewritten, statement) -> describeStatementAfter(removal, rewritten, limits, statement));
  }

  private StatementDescription describeStatementAfter(
      Removal removal,
      QueryContext context,
      ClusterLimits limits,
      StatementCache.Statement statement) {
    if (statement instanceof StatementCache.QueryStatement(ParsedStatement query)) {
      Resolution resolution = RemovalPreview.apply(removal, sessions.resolve(context, query));
      // Trino reads the columns from the catalog itself.
      if (!limits.isTrino()) {
        try (DuckSession session = sessions.openEmpty(context, query, resolution)) {
          return SessionDescription.describe(session, context.request().parameters());
        }
      }
    }
    throw new WeirException(
        ErrorCode.STATEMENT_NOT_SUPPORTED,
        "the effect of a change can be predicted only for a query on a DuckDB cluster",
        "Make the change, and then describe the statement.");
  }

  private StatementDescription describeOnTrino(
      QueryContext context, ClusterLimits limits, Command command) {
    return TrinoWrites.query(command, context, clusters.definitions())
        .map(
            sql ->
                new TrinoDescriber(sessions, clusters.trino(), clusters::find)
                    .describe(context, limits, clusters.trino().client().parse(sql)))
        .map(query -> CommandExecution.describe(command.descriptor(), query.parameterTypes()))
        .orElseGet(() -> commandExecution.describe(context, command));
  }

  private StatementCache.Statement parse(QueryRequest request, boolean trino) {
    String sql = request.sql();
    if (trino && HealthCheck.isPossible(clusters, request) && HealthCheck.matchesOnTrino(sql)) {
      return statements.load(HealthCheck.TRINO_EQUIVALENT);
    }
    return trino
        ? statements.load(sql, query -> clusters.trino().client().parse(query))
        : statements.load(sql);
  }

  @Override
  public void close() {
    clusters.close();
    cache.clear();
  }
}
