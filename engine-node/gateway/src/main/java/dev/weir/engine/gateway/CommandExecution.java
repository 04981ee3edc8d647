package dev.weir.engine.gateway;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.SetCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.command.UseClusterCommand;
import dev.weir.engine.command.WriteScheduler;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.CommandRows;
import dev.weir.engine.result.ResultSpool;
import dev.weir.engine.result.ResultSpool.ResultWriter;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.task.AdmissionController;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/** Executes a command and stores or streams its result. Thread-safe. */
final class CommandExecution {
  /**
   * The kinds of client that keep a session, and can therefore apply USE CLUSTER to their later
   * statements.
   */
  private static final Set<Origin.Kind> SESSION_ORIGINS =
      Set.of(Origin.Kind.CLI, Origin.Kind.CONSOLE, Origin.Kind.FLIGHT_SQL);

  private final EngineConfig config;
  private final SessionOpener sessions;
  private final Clusters clusters;
  private final CommandRunner commands;
  private final ResultSpool spool;
  private final BufferAllocator allocator;
  private final QueryWaits waits;
  private final ExplainThreads explainThreads;

  CommandExecution(
      EngineConfig config,
      SessionOpener sessions,
      Clusters clusters,
      CommandRunner commands,
      ResultSpool spool,
      BufferAllocator allocator,
      QueryWaits waits,
      ExplainThreads explainThreads) {
    this.config = config;
    this.sessions = sessions;
    this.clusters = clusters;
    this.commands = commands;
    this.spool = spool;
    this.allocator = allocator;
    this.waits = waits;
    this.explainThreads = explainThreads;
  }

  void execute(TrackedQuery query, Command command, @Nullable BatchSink sink) {
    query.kind(command.kind());
    query.use().auditAs(AuditObjects.of(command, query.context()));
    if (!onlyReads(command)) {
      query.context().caller().requireNoViewer();
    }
    ScheduledFuture<?> deadline = waits.armDeadline(query);
    try {
      applyBacklogs(query, command);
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
      throw SinkFailures.of(e, sink != null);
    } finally {
      deadline.cancel(false);
    }
  }

  /** Calls {@link CommandRunner#applyBacklogs} as a wait that can be cancelled. */
  void applyBacklogs(TrackedQuery query, @Nullable Command command) {
    try {
      query.canceller().enterWait();
      commands.applyBacklogs(command, query.context(), query::warn);
    } catch (InterruptedException e) {
      throw QueryWaits.interrupted(query.canceller());
    } finally {
      query.canceller().leaveWait();
    }
  }

  /**
   * Describing a statement in a transaction fixes the versions of its tables, as running it does.
   */
  void beforeDescribe(QueryContext context, @Nullable Command command) {
    if (!context.caller().inTransaction()) {
      return;
    }
    try {
      commands.applyBacklogs(command, context, warning -> {});
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(ErrorCode.CANCELLED, "the statement was interrupted", null, e);
    }
  }

  private static boolean onlyReads(Command command) {
    return command instanceof ShowCommand
        || command instanceof DynamicTableCommand.Show
        || command instanceof UseClusterCommand;
  }

  private CommandResult admitAndRun(TrackedQuery query, Command command) {
    try (AdmissionController.Permit permit = QueryWaits.admit(query, clusters.commands(), null)) {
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
      return commands.run(command, contextOf(query, command), progress);
    } catch (InterruptedException e) {
      throw QueryWaits.interrupted(query.canceller());
    } finally {
      progress.finish();
      query.canceller().leaveWait();
    }
  }

  /** Returns the command's context, in which Trino supplies the rows of a write on its cluster. */
  private QueryContext contextOf(TrackedQuery query, Command command) {
    QueryContext context = query.context();
    if (!query.limits().isTrino()) {
      return context;
    }
    return TrinoCommands.query(command, context, clusters.definitions())
        .map(
            sql ->
                context.withSource(
                    new TrinoRowSource(query, sql, sessions, clusters.trino(), allocator)))
        .orElse(context);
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

  StatementDescription describe(QueryContext context, Command command) {
    beforeDescribe(context, command);
    return new StatementDescription(
        command.kind(),
        columns(command, context),
        commands.parameterTypes(command, context),
        List.of(),
        null);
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
}
