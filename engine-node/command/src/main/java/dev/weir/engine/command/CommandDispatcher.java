package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.owner.Ownership;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.contracts.query.RemovalWarnings;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementEffect;
import dev.weir.engine.analyzer.command.AccessCommand;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.command.CommandRunner;
import dev.weir.engine.analyzer.command.ConnectionCommand;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.ExportCommand;
import dev.weir.engine.analyzer.command.InsertTarget;
import dev.weir.engine.analyzer.command.LogCommand;
import dev.weir.engine.analyzer.command.SequenceCommand;
import dev.weir.engine.analyzer.command.SessionCommand;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.analyzer.command.StreamCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.Target;
import dev.weir.engine.analyzer.command.WarehouseCommand;
import dev.weir.engine.analyzer.command.parse.CommandParser;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.command.ddl.BrokenContentWarnings;
import dev.weir.engine.command.ddl.CatalogStatements;
import dev.weir.engine.command.ddl.ClosedTableWarnings;
import dev.weir.engine.command.ddl.ConflictRetries;
import dev.weir.engine.command.ddl.DropStatements;
import dev.weir.engine.command.ddl.DroppedTables;
import dev.weir.engine.command.ddl.DynamicTableHandler;
import dev.weir.engine.command.ddl.SequenceStatements;
import dev.weir.engine.command.ddl.ViewStatements;
import dev.weir.engine.command.write.ScheduledWrites;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SequenceScope;
import dev.weir.engine.session.Sequences;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.WarningScope;
import dev.weir.engine.transaction.ScopeAudit;
import dev.weir.engine.transaction.TransactionStatements;
import dev.weir.engine.write.commit.ResubmittedWrites;
import dev.weir.engine.write.ddl.TransactionRebase;
import dev.weir.engine.write.dml.InsertTargets;
import dev.weir.engine.write.dml.ParameterRows;
import dev.weir.engine.write.dml.QueryColumns;
import dev.weir.engine.write.dml.StatementParameters;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.StatementSequences;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.WriteStep;
import dev.weir.sql.StatementPart;
import dev.weir.storage.StorageFailures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.iceberg.catalog.TableIdentifier;

/** Parses statements that are not queries and dispatches each to the handler for its kind. */
public final class CommandDispatcher implements CommandRunner {
  private static final Set<ErrorCode> CAUSED_BY_OTHER_COMMIT =
      Set.of(
          ErrorCode.COMMIT_CONFLICT,
          ErrorCode.PRIMARY_KEY_DUPLICATE,
          ErrorCode.UNIQUE_VIOLATION,
          ErrorCode.ALREADY_EXISTS);

  private final TableAccess access;
  private final ScheduledWrites writes;
  private final ResubmittedWrites resubmitted;
  private final CatalogStatements catalog;
  private final SequenceStatements sequences;
  private final ManagedObjectEdits managed;
  private final BrokenContentWarnings brokenContent;
  private final ConflictRetries retries = new ConflictRetries();
  private final ShowStatements show;
  private final AccessStatements accessStatements;
  private final ConnectionStatements connectionStatements;
  private final LogStatements logStatements;
  private final ColumnRefresher columnRefresher;
  private final StatementParameters parameters;
  private final InsertTargets insertTargets;
  private final TransactionStatements transactions;
  private final StatementTables tables;
  private final WriteOrder order;
  private final MetaStreamCalls leases;
  private final StreamHandlers streaming;

  /** The parts of the stream module that statements use. */
  public record StreamHandlers(
      Backlogs backlogs, StreamCommands streams, DynamicTableHandler dynamicTables) {}

  /** Creates a dispatcher for a warehouse that stores no content. */
  public CommandDispatcher(
      WriteServices data,
      CatalogProvider catalogs,
      MetaServiceCalls meta,
      SessionOpener sessions,
      ClusterDirectory clusters,
      UsageSource usage,
      ConnectionStore connections,
      ExternalDatabases databases,
      StreamHandlers streaming) {
    this(
        data,
        catalogs,
        meta,
        sessions,
        clusters,
        usage,
        connections,
        databases,
        streaming,
        (caller, removal) -> List.of());
  }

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
      WriteServices data,
      CatalogProvider catalogs,
      MetaServiceCalls meta,
      SessionOpener sessions,
      ClusterDirectory clusters,
      UsageSource usage,
      ConnectionStore connections,
      ExternalDatabases databases,
      StreamHandlers streaming,
      RemovalWarnings removals) {
    this.access = new TableAccess(meta);
    this.brokenContent = new BrokenContentWarnings(access, catalogs, removals);
    QueryColumns queries = new QueryColumns(sessions);
    ViewStatements views = new ViewStatements(catalogs, access, queries);
    this.writes = data.scheduled();
    this.streaming = streaming;
    this.tables = new StatementTables(access, sessions);
    this.order = new WriteOrder(streaming.backlogs(), tables, meta);
    this.leases = meta.call(MetaStreamCalls::new);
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
            dropped,
            streaming.dynamicTables());
    this.sequences = new SequenceStatements(catalogs, access, sessions, catalog);
    this.managed = new ManagedObjectEdits(meta.call(OwnershipStore::new), access);
    this.show =
        new ShowStatements(
            access,
            queries,
            new TableDescriptions(catalogs, access, clusters, streaming.dynamicTables(), sessions),
            new TenantLists(meta, access, clusters, usage),
            dropped,
            new RejectedRowsStatement(data.writer(), catalogs, access));
    this.accessStatements = new AccessStatements(meta, access);
    this.connectionStatements = new ConnectionStatements(catalogs, connections, databases);
    this.logStatements = new LogStatements(meta, access);
    this.columnRefresher = new ColumnRefresher(catalogs, connections, databases);
    this.parameters = new StatementParameters(catalogs, access, sessions);
    this.insertTargets = new InsertTargets(data.writer(), catalogs, access);
    this.transactions =
        new TransactionStatements(meta, catalogs, new TransactionRebase(data.writer()));
  }

  @Override
  public void applyBacklogs(Descriptor statement, QueryContext context, Consumer<Warning> warnings)
      throws InterruptedException {
    order.applyBacklogs(statement, context, warnings);
  }

  @Override
  public Optional<Command> parse(String sql, Consumer<StatementPart> parts) {
    return CommandParser.parse(sql, parts);
  }

  @Override
  public List<String> parameterTypes(Command command, QueryContext context) {
    if (command instanceof ConnectionCommand connection) {
      // A background statement passes through here before it is stored in the job queue.
      ConnectionDefinitions.requireStorable(connection, context.caller());
    }
    if (command instanceof StreamCommand stream) {
      streaming.streams().check(stream, context.caller());
    }
    if (command.descriptor().target() instanceof Target.Table table
        && table.change() == Target.Change.NONE) {
      Relation unused = access.relation(table.name(), context);
    }
    return parameters.types(command, context);
  }

  @Override
  public List<ResultColumn> resultColumns(Command command, QueryContext context) {
    return command instanceof DataCommand.Returning returning
        ? parameters.resolve(returning, context).describe()
        : command.descriptor().result().columns();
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
  public Optional<InsertTarget> findInsertTarget(DataCommand.Insert insert, QueryContext context) {
    return Optional.of(insertTargets.load(insert, context));
  }

  @Override
  public List<ResultColumn> listColumns(TableIdentifier table, QueryContext context) {
    return insertTargets.listColumns(table, context);
  }

  @Override
  public Sequences openSequences(QueryContext context) {
    return new StatementSequences(sequences.lookup(context), false);
  }

  @Override
  public Activity enter(Caller caller) {
    return transactions.enter(caller);
  }

  @Override
  public CommandResult run(WarehouseCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    Descriptor statement = command.descriptor();
    TransactionStatements.requireAllowed(statement, context.caller());
    ScopeAudit.amend(statement, context, access, progress.usage());
    List<Ownership> edited = managed.list(statement.target(), context);
    Supplier<List<String>> broken = brokenContent.prepare(command, context);
    sequences.checkStoredCalls(command, context);
    CommandOutput output =
        SequenceStatements.evaluatesCalls(command)
            ? SequenceScope.run(
                new StatementSequences(sequences.lookup(context), true),
                () -> execute(command, statement, context, progress))
            : execute(command, statement, context, progress);
    WarningCode.BROKEN_DEPENDENT.ofEach(broken.get()).forEach(progress::warn);
    if (statement.target() instanceof Target.Table table && table.change().affectsPolicies()) {
      TableIdentifier name =
          table.change().creates() ? TableAccess.qualified(table.name(), context) : table.name();
      new ClosedTableWarnings(access).warnIfClosed(name, context, progress);
    }
    if (context.caller().inTransaction()
        && statement.transaction() == Descriptor.InTransaction.ALLOWED) {
      if (output.affectedRows() == 0) {
        tables
            .findSearched(statement, context)
            .forEach(uuid -> transactions.recordSearch(uuid, context));
      }
      transactions.deferLineage(context, progress);
    }
    edited.forEach(object -> managed.recordEdit(object, context, progress));
    return output.toResult(statement.result());
  }

  private CommandOutput execute(
      WarehouseCommand command, Descriptor statement, QueryContext context, Progress progress)
      throws InterruptedException {
    WriteStep<CommandOutput> handler =
        () -> retries.run(statement, context, () -> dispatch(command, context, progress));
    try {
      return statement.effect() == StatementEffect.DEDUPLICATED
          ? runOnce(((Target.Table) statement.target()).name(), context, handler)
          : handler.run();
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
  private CommandOutput runOnce(
      TableIdentifier table, QueryContext context, WriteStep<CommandOutput> handler)
      throws InterruptedException {
    OptionalLong before = resubmitted.findRows(table, context);
    if (before.isPresent()) {
      return CommandOutput.count(before.getAsLong());
    }
    try {
      return handler.run();
    } catch (WeirException failure) {
      // An earlier execution of the same write may have committed in the meantime and caused this
      // failure.
      if (!CAUSED_BY_OTHER_COMMIT.contains(failure.code())) {
        throw failure;
      }
      return CommandOutput.count(resubmitted.findRows(table, context).orElseThrow(() -> failure));
    }
  }

  private CommandOutput dispatch(WarehouseCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case DataCommand.Returning change ->
          new CommandOutput(List.of(), writes.run(change, context, progress).rows());
      case DataCommand change -> toOutput(writes.run(change, context, progress));
      case ExportCommand export -> toOutput(writes.export(export, leases, context, progress));
      case TableCommand change ->
          WarningScope.run(
              warning -> progress.warn(context.checkDifference(warning)),
              () -> catalog.run(change, context, progress));
      case ShowCommand showCommand -> show.run(showCommand, context, progress);
      case AccessCommand change -> accessStatements.run(change, context, progress);
      case ConnectionCommand change -> connectionStatements.run(change, context, progress);
      case SequenceCommand sequence -> sequences.run(sequence, context, progress);
      case LogCommand log -> logStatements.run(log, context);
      case StreamCommand stream -> streaming.streams().run(stream, context.caller(), progress);
      case DynamicTableCommand table -> streaming.dynamicTables().run(table, context, progress);
      case SessionCommand session -> transactions.run(session, context, progress);
    };
  }

  private static CommandOutput toOutput(WriteResult result) {
    if (result.rejectReport() == null && result.notes().isEmpty()) {
      return CommandOutput.count(result.rows());
    }
    String notes = String.join("\n", result.notes());
    return new CommandOutput(new ArrayList<>(), result.rows())
        .add(result.rows(), result.rejectedRows(), result.rejectReport(), notes);
  }
}
