package dev.weir.engine.gateway;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.SettingCommand;
import dev.weir.engine.analyzer.command.WarehouseCommand;
import dev.weir.engine.gateway.CommandResults.Outcome;
import dev.weir.engine.gateway.cluster.Clusters;
import dev.weir.engine.gateway.tracking.CommandProgress;
import dev.weir.engine.gateway.tracking.QueryWaits;
import dev.weir.engine.gateway.tracking.TrackedQuery;
import dev.weir.engine.gateway.trino.TrinoRowSource;
import dev.weir.engine.gateway.trino.TrinoWrites;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.ResultSpool;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.task.AdmissionController;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/** Executes a command and stores or streams its result. Thread-safe. */
final class CommandExecution {

  private final SessionOpener sessions;
  private final Clusters clusters;
  private final CommandRunner commands;
  private final CommandResults results;
  private final BufferAllocator allocator;
  private final QueryWaits waits;
  private final SettingStatements settings;

  CommandExecution(
      EngineConfig config,
      SessionOpener sessions,
      Clusters clusters,
      CommandRunner commands,
      ResultSpool spool,
      BufferAllocator allocator,
      QueryWaits waits,
      ExplainThreads explainThreads) {

    this.sessions = sessions;
    this.clusters = clusters;
    this.commands = commands;
    this.results = new CommandResults(config, spool, allocator);
    this.allocator = allocator;
    this.waits = waits;
    this.settings = new SettingStatements(clusters.definitions(), commands, explainThreads);
  }

  void execute(TrackedQuery query, Command command, @Nullable BatchSink sink) {
    Descriptor statement = command.descriptor();
    if (statement.effect().writes()) {
      query.context().caller().requireNoViewer();
    }
    ScheduledFuture<?> deadline = waits.armDeadline(query);
    try {
      applyBacklogs(query, statement);
      // A write is admitted by its scheduler, once it is known where the write runs.
      Outcome outcome =
          statement.execution().isScheduled()
              ? runCommand(query, command)
              : admitAndRun(query, command);
      results.deliver(query, outcome, sink);
    } finally {
      deadline.cancel(false);
    }
  }

  /** Calls {@link CommandRunner#applyBacklogs} as a wait that can be cancelled. */
  void applyBacklogs(TrackedQuery query, Descriptor statement) {
    try {
      query.canceller().enterWait();
      commands.applyBacklogs(statement, query.context(), query::warn);
    } catch (InterruptedException e) {
      throw QueryWaits.interrupted(query.canceller());
    } finally {
      query.canceller().leaveWait();
    }
  }

  /**
   * Describing a statement in a transaction fixes the versions of its tables, as running it does.
   */
  void beforeDescribe(QueryContext context, Descriptor statement) {
    if (!context.caller().inTransaction()) {
      return;
    }
    try {
      commands.applyBacklogs(statement, context, warning -> {});
    } catch (InterruptedException e) {
      throw WeirException.interrupted("the statement was interrupted", e);
    }
  }

  private Outcome admitAndRun(TrackedQuery query, Command command) {
    try (AdmissionController.Permit permit = QueryWaits.admit(query, clusters.commands(), null)) {
      query.moveTo(QueryState.RUNNING);
      return runCommand(query, command);
    }
  }

  private Outcome runCommand(TrackedQuery query, Command command) {
    CommandProgress progress = new CommandProgress(query);
    try {
      query.canceller().enterWait();
      CommandResult result =
          switch (command) {
            case SettingCommand setting ->
                settings
                    .run(setting, query.context(), progress)
                    .toResult(setting.descriptor().result());
            case WarehouseCommand other -> commands.run(other, contextOf(query, other), progress);
          };
      return new Outcome(result, progress.returnedRows());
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
    return TrinoWrites.query(command, context, clusters.definitions())
        .map(
            sql ->
                context.withSource(
                    new TrinoRowSource(query, sql, sessions, clusters.trino(), allocator)))
        .orElse(context);
  }

  StatementDescription describe(QueryContext context, Command command) {
    beforeDescribe(context, command.descriptor());
    Descriptor statement = command.descriptor();
    return new StatementDescription(
        statement.kind(),
        commands.resultColumns(command, context),
        commands.parameterTypes(command, context),
        List.of(),
        null,
        statement.effect());
  }

  static StatementDescription describe(Descriptor statement, List<String> parameterTypes) {
    return new StatementDescription(
        statement.kind(),
        statement.result().columns(),
        parameterTypes,
        List.of(),
        null,
        statement.effect());
  }
}
