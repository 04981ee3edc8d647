package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.analyzer.command.AccessCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandParser;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.ConnectionCommand;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.LogCommand;
import dev.weir.engine.analyzer.command.SessionCommand;
import dev.weir.engine.analyzer.command.SetCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.command.StreamCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.transaction.ScopeAudit;
import dev.weir.engine.transaction.ScopeRules;
import dev.weir.engine.transaction.TransactionStatements;
import dev.weir.engine.write.commit.ResubmittedWrites;
import dev.weir.engine.write.dml.ParameterRows;
import dev.weir.engine.write.dml.QueryColumns;
import dev.weir.engine.write.dml.StatementParameters;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.MetaServiceCalls;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.storage.StorageFailures;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Parses statements that are not queries and dispatches each to the handler for its kind. */
public final class CommandDispatcher implements CommandRunner {
  private static final Set<ErrorCode> CAUSED_BY_OTHER_COMMIT =
      Set.of(ErrorCode.COMMIT_CONFLICT, ErrorCode.PRIMARY_KEY_DUPLICATE, ErrorCode.ALREADY_EXISTS);

  private final TableAccess access;
  private final DataStatementExecutor data;
  private final ResubmittedWrites resubmitted;
  private final CatalogStatements catalog;
  private final PolicyEffects policies;
  private final ShowStatements show;
  private final AccessStatements accessStatements;
  private final ConnectionStatements connectionStatements;
  private final LogStatements logStatements;
  private final ColumnRefresher columnRefresher;
  private final StatementParameters parameters;
  private final TransactionStatements transactions;
  private final StatementTables tables;
  private final MetaServiceCalls meta;
  private @Nullable WriteOrder order;
  private StreamCommands streams = StreamCommands.UNSUPPORTED;

  /**
   * Creates a dispatcher.
   *
   * @param meta provides names, privileges, users and roles
   * @param clusters provides the rows of SHOW CLUSTERS
   * @param usage provides the rows of SHOW USAGE
   * @param connections stored settings of connections to external databases
   * @param databases opens sessions on external databases
   */
  public CommandDispatcher(
      DataStatementExecutor data,
      CatalogProvider catalogs,
      MetaServiceCalls meta,
      SessionOpener sessions,
      ClusterDirectory clusters,
      UsageSource usage,
      ConnectionStore connections,
      ExternalDatabases databases) {
    this.access = new TableAccess(meta);
    QueryColumns queries = new QueryColumns(sessions);
    ViewStatements views = new ViewStatements(catalogs, access, queries);
    this.data = data;
    this.meta = meta;
    this.tables = new StatementTables(access, sessions);
    this.resubmitted = new ResubmittedWrites(catalogs, access);
    DroppedTables dropped = new DroppedTables(meta, access);
    this.catalog =
        new CatalogStatements(
            catalogs,
            access,
            data,
            views,
            queries,
            new DropStatements(catalogs, access, meta),
            dropped);
    this.policies = new PolicyEffects(access);
    this.show =
        new ShowStatements(
            access,
            queries,
            new TableDescriptions(catalogs, access, clusters),
            new TenantLists(meta, access, clusters, usage),
            dropped,
            new RejectedRowsStatement(data.writer(), catalogs, access));
    this.accessStatements = new AccessStatements(meta, access);
    this.connectionStatements = new ConnectionStatements(catalogs, connections, databases);
    this.logStatements = new LogStatements(meta, access);
    this.columnRefresher = new ColumnRefresher(catalogs, connections, databases);
    this.parameters = new StatementParameters(catalogs, access, sessions);
    this.transactions = new TransactionStatements(meta, catalogs, data.rebase());
  }

  /** Sets the handler of stream statements. Call it before the first statement. */
  public CommandDispatcher withStreams(StreamCommands handler) {
    streams = handler;
    return this;
  }

  /** Orders statements after streamed rows. Call it before the first statement. */
  public CommandDispatcher withBacklogs(Backlogs backlogs) {
    order = new WriteOrder(backlogs, tables, meta);
    return this;
  }

  @Override
  public void applyBacklogs(
      @Nullable Command command, QueryContext context, Consumer<String> warnings)
      throws InterruptedException {
    if (order != null) {
      order.applyBacklogs(command, context, warnings);
    }
  }

  @Override
  public Optional<Command> parse(String sql) {
    return CommandParser.parse(sql);
  }

  @Override
  public List<String> parameterTypes(Command command, QueryContext context) {
    if (command instanceof ConnectionCommand connection) {
      // A background statement passes through here before it is stored in the job queue.
      ConnectionDefinitions.requireStorable(connection, context.caller());
    }
    if (command instanceof StreamCommand stream) {
      streams.check(stream, context.caller());
    }
    return parameters.types(command, context);
  }

  @Override
  public boolean refreshColumns(Resolution resolution, QueryContext context) {
    return columnRefresher.refresh(resolution, context);
  }

  @Override
  public boolean supportsBatch(Command command) {
    return ParameterRows.supports(command);
  }

  @Override
  public Activity enter(Caller caller) {
    return transactions.enter(caller);
  }

  @Override
  public CommandResult run(Command command, QueryContext context, Progress progress)
      throws InterruptedException {
    ScopeRules.require(command, context, access);
    ScopeAudit.amend(command, context, access, progress.usage());
    if (!context.caller().inTransaction() || command instanceof SessionCommand) {
      return execute(command, context, progress);
    }
    CommandResult result = execute(command, context, progress);
    if (result.affectedRows() == 0) {
      tables
          .findSearched(command, context)
          .forEach(uuid -> transactions.recordSearch(uuid, context));
    }
    transactions.deferLineage(context, progress);
    return result;
  }

  private CommandResult execute(Command command, QueryContext context, Progress progress)
      throws InterruptedException {
    try {
      return switch (command) {
        case DataCommand change -> runOnce(change, change.table(), context, progress);
        case TableCommand.CreateTableAs create ->
            runOnce(create, create.table(), context, progress);
        default -> dispatch(command, context, progress);
      };
    } catch (RuntimeException failure) {
      // Iceberg reads manifests lazily, so a storage failure can surface in any statement.
      throw StorageFailures.isUnavailable(failure)
          ? StorageFailures.toWeirException(command.kind(), failure)
          : failure;
    }
  }

  /**
   * Runs a write statement, unless an earlier execution with the same write ID (its idempotency
   * key) has already committed.
   */
  private CommandResult runOnce(
      Command write, TableIdentifier table, QueryContext context, Progress progress)
      throws InterruptedException {
    OptionalLong before = resubmitted.findRows(table, context);
    if (before.isPresent()) {
      return CommandResults.count(before.getAsLong());
    }
    try {
      return dispatch(write, context, progress);
    } catch (WeirException failure) {
      // An earlier execution of the same write may have committed in the meantime and caused this
      // failure.
      if (!CAUSED_BY_OTHER_COMMIT.contains(failure.code())) {
        throw failure;
      }
      return CommandResults.count(resubmitted.findRows(table, context).orElseThrow(() -> failure));
    }
  }

  private CommandResult dispatch(Command command, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case DataCommand change -> toCommandResult(data.run(change, context, progress));
      case TableCommand change ->
          policies.run(change, context, progress, () -> catalog.run(change, context, progress));
      case ShowCommand showCommand -> show.run(showCommand, context, progress);
      case AccessCommand change -> accessStatements.run(change, context);
      case ConnectionCommand change -> connectionStatements.run(change, context, progress);
      case LogCommand log -> logStatements.run(log, context);
      case StreamCommand stream -> streams.run(stream, context.caller(), progress);
      case SetCommand set -> CommandResults.status("max_threads = " + set.maxThreads());
      case SessionCommand session -> transactions.run(session, context, progress);
      default -> throw new IllegalArgumentException("unknown command kind: " + command.kind());
    };
  }

  private static CommandResult toCommandResult(WriteResult result) {
    if (result.rejectReport() == null && result.notes().isEmpty()) {
      return CommandResults.count(result.rows());
    }
    return CommandResults.table(
            "count", "BIGINT", "rejected", "BIGINT", "reject_report", "VARCHAR", "notes", "VARCHAR")
        .add(
            result.rows(),
            result.rejectedRows(),
            result.rejectReport(),
            String.join("\n", result.notes()))
        .result(result.rows());
  }
}
