package dev.weir.engine.command;

import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.FileOption;
import dev.weir.contracts.query.FilePreview;
import dev.weir.contracts.query.FileUpload;
import dev.weir.contracts.query.Origin;
import dev.weir.engine.analyzer.command.Command;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.load.BucketObjects;
import dev.weir.engine.load.CopyFiles;
import dev.weir.engine.load.FilePreviewer;
import dev.weir.engine.load.LoadOptions;
import dev.weir.engine.load.ParquetReader;
import dev.weir.engine.load.TableLoader;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.apply.ChangeExecutor;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.ddl.TableCreator;
import dev.weir.engine.write.ddl.TableReplacement;
import dev.weir.engine.write.ddl.TransactionRebase;
import dev.weir.engine.write.dml.ComposedSql;
import dev.weir.engine.write.dml.InsertColumns;
import dev.weir.engine.write.dml.InsertRows;
import dev.weir.engine.write.dml.ParameterRows;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.dml.RowChangeExecutor;
import dev.weir.engine.write.dml.StagedQuery;
import dev.weir.engine.write.dml.UpsertExecutor;
import dev.weir.engine.write.file.CancellableSqlRunner;
import dev.weir.engine.write.file.MappedSource;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.file.RowReplacement;
import dev.weir.engine.write.file.StagedWork;
import dev.weir.engine.write.file.StagingArea;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteEnginePool;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.maintenance.Compaction;
import dev.weir.engine.write.maintenance.OrphanSweep;
import dev.weir.engine.write.maintenance.Vacuum;
import dev.weir.engine.write.refresh.TableRefresher;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Executes data modification statements: INSERT, COPY, UPDATE, DELETE, MERGE, TRUNCATE and CREATE
 * TABLE AS. Thread-safe.
 */
public final class DataStatementExecutor implements AutoCloseable {
  private final WriteConfig config;
  private final ObjectStore store;
  private final StagingArea staging;
  private final TableWriter writer;
  private final RowReplacement replacement;
  private final RowChangeExecutor changes;
  private final UpsertExecutor upserts;
  private final TableLoader loader;
  private final Compaction compaction;
  private final ChangeExecutor changeSets;
  private final TableCreator creation;
  private final TableAccess access;
  private final CatalogProvider catalogs;
  private final SessionOpener sessions;
  private final UploadDirectory uploads;
  private final BucketObjects bucket;
  private final FilePreviewer previews;
  private final WritePlanner planner;
  private final WriteScheduler scheduler;

  private DataStatementExecutor(
      WriteConfig config,
      StagingArea staging,
      ObjectStore store,
      CatalogProvider catalogs,
      TableAccess access,
      SessionOpener sessions,
      UploadDirectory uploads,
      WriteScheduler scheduler) {
    this.config = config;
    this.planner = new WritePlanner(catalogs, access, uploads);
    this.scheduler = scheduler;
    this.store = store;
    this.staging = staging;
    this.catalogs = catalogs;
    this.access = access;
    this.sessions = sessions;
    this.uploads = uploads;
    this.bucket = new BucketObjects(store, uploads);
    this.writer =
        new TableWriter(new WriteEnginePool(config, sessions::connect), staging, store, sessions);
    this.replacement = new RowReplacement(writer);
    this.changes = new RowChangeExecutor(writer, catalogs, access, sessions);
    this.upserts = new UpsertExecutor(writer.commits(), replacement, catalogs, sessions);
    this.compaction = new Compaction(writer, catalogs, access);
    this.changeSets = new ChangeExecutor(writer, catalogs, sessions, store);
    this.creation = new TableCreator(catalogs, access);
    this.previews = new FilePreviewer(writer, catalogs, access);
    this.loader = new TableLoader(writer, replacement, catalogs, access, creation, sessions, store);
  }

  /**
   * Opens this process's staging directory.
   *
   * @param scheduler admits each write, and may run it in another process
   * @throws IOException if the directory cannot be created
   */
  public static DataStatementExecutor open(
      WriteConfig config,
      ObjectStore store,
      CatalogProvider catalogs,
      TableAccess access,
      SessionOpener sessions,
      UploadDirectory uploads,
      WriteScheduler scheduler)
      throws IOException {
    StagingArea staging = StagingArea.open(config.stagingFolder());
    return new DataStatementExecutor(
        config, staging, store, catalogs, access, sessions, uploads, scheduler);
  }

  /**
   * Removes uncommitted files left by crashed processes. Called once after startup.
   *
   * @param service a caller who can see every table of the tenant
   * @return the number of data files removed
   */
  public int sweepOrphans(Caller service) throws IOException {
    return new OrphanSweep(store, catalogs.tables(service), catalogs.namespaces(service))
        .sweep(config.stagingFolder(), config.orphanAgeMillis());
  }

  /**
   * Returns the executor of VACUUM, which deletes orphan files. Files listed in this node's
   * journals of uncommitted writes are not deleted.
   */
  public Vacuum vacuum() {
    return new Vacuum(store, catalogs, access);
  }

  /** Returns the step of COMMIT that adapts a transaction to concurrent commits. */
  public TransactionRebase rebase() {
    return new TransactionRebase(writer);
  }

  TableWriter writer() {
    return writer;
  }

  public TableCreator creation() {
    return creation;
  }

  public TableLoader loader() {
    return loader;
  }

  /**
   * Executes a statement atomically.
   *
   * @throws WeirException if it fails; nothing was written
   * @throws InterruptedException if it was cancelled; nothing was written
   */
  public WriteResult run(DataCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    return schedule(command, command.table(), false, context, progress).result();
  }

  /** Refreshes a dynamic table. The context's statement must be the text of the task's command. */
  public WriteResult refresh(RefreshTask task, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier table = RefreshTask.tableOf(task.definition());
    return schedule(task.toCommand(), table, false, context, progress).result();
  }

  private WriteOutcome schedule(
      Command command,
      TableIdentifier table,
      boolean replace,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    return scheduler.run(
        context,
        () -> planner.plan(command, table, replace, context),
        progress,
        cluster -> execute(command, replace, cluster, context, progress));
  }

  /**
   * Executes an admitted write in this process.
   *
   * @param replace as for {@link #createAs}
   * @param cluster the ComputeCluster whose limits apply; null to apply only the node's limits
   */
  public WriteOutcome execute(
      Command command,
      boolean replace,
      @Nullable ClusterDefinition cluster,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    try (SessionOpener.Reservation memory = sessions.reserve(context.queryId(), cluster)) {
      return switch (command) {
        case DataCommand change -> WriteOutcome.of(change(change, context, progress));
        case TableCommand.CreateTableAs create ->
            WriteOutcome.of(create(create, replace, context, progress));
        case DynamicTableCommand.RunRefresh refresh ->
            WriteOutcome.of(
                new TableRefresher(writer, creation, catalogs, sessions)
                    .run(RefreshTask.of(refresh), context, progress));
        case TableCommand.Optimize optimize ->
            WriteOutcome.of(compaction.run(optimize, context, progress));
        default -> throw new IllegalArgumentException("not a write: " + command.kind());
      };
    }
  }

  /**
   * Returns the applier of streamed changes.
   *
   * @param service a caller who can write to every table of the tenant
   */
  public ChangeApplier applier(Caller service) {
    return new ScheduledChangeApplier(this, planner, scheduler, service);
  }

  /**
   * Executes an admitted change set in this process.
   *
   * @param cluster as for {@link #execute}
   * @param beforeCommit receives the result before each attempt to commit it
   */
  public WriteOutcome apply(
      ChangeSet set,
      @Nullable ClusterDefinition cluster,
      QueryContext context,
      Consumer<AppliedChanges> beforeCommit)
      throws InterruptedException {
    try (SessionOpener.Reservation memory = sessions.reserve(context.queryId(), cluster)) {
      return new WriteOutcome(
          WriteResult.EMPTY, 0, changeSets.apply(set, context, beforeCommit).orElse(null));
    }
  }

  private WriteResult change(DataCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    String rows = context.request().parameterRows();
    return rows == null
        ? run(command, null, context, progress)
        : runForRows(command, rows, context, progress);
  }

  private WriteResult runForRows(
      DataCommand command, String reference, QueryContext context, Progress progress)
      throws InterruptedException {
    Upload upload =
        uploads
            .find(reference, context.caller())
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.BAD_REQUEST,
                        "the parameter rows of the batch are no longer available",
                        "Send the batch again."));
    try (StagedWork work = writer.begin(context)) {
      Path file = work.include(upload.file());
      CancellableSqlRunner run = new CancellableSqlRunner(context, progress);
      List<Map.Entry<String, String>> columns;
      try (WriteEnginePool.Lease lease = writer.engine().lease()) {
        columns = new ParquetReader(run, lease.connection(), file).columns();
      }
      List<String> types = columns.stream().map(Map.Entry::getValue).toList();
      return run(command, new ParameterRows(file, types), context, progress);
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, config.stagingFolder());
    }
  }

  private WriteResult run(
      DataCommand command, @Nullable ParameterRows rows, QueryContext context, Progress progress)
      throws InterruptedException {
    return switch (command) {
      case DataCommand.Insert insert -> insert(insert, rows, context, progress);
      case DataCommand.Copy copy -> copy(copy, context, progress);
      case DataCommand.Delete delete -> changes.delete(delete, rows, context, progress);
      case DataCommand.Update update -> changes.update(update, rows, context, progress);
      case DataCommand.Merge merge -> changes.merge(merge, context, progress);
      case DataCommand.Truncate truncate -> changes.truncate(truncate, context);
    };
  }

  /**
   * Compacts a table's small data files and files with deletes, without changing any rows.
   *
   * @throws WeirException if it fails; earlier commits are not rolled back
   * @throws InterruptedException if it was cancelled; earlier commits are not rolled back
   */
  public Compaction.Outcome compact(
      TableCommand.Optimize optimize, QueryContext context, Progress progress)
      throws InterruptedException {
    return schedule(optimize, optimize.table(), false, context, progress).toCompaction();
  }

  private WriteResult insert(
      DataCommand.Insert written,
      @Nullable ParameterRows rows,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    Relation relation =
        access.require(written.table(), RelationKind.TABLE, Privilege.INSERT, context);
    DataCommand.Insert insert = InsertColumns.byPosition(written, sessions, context);
    if (insert.conflict() != null) {
      return upserts.run(insert, relation, context, progress);
    }
    if (insert.orReplace()) {
      TableAccess.requirePrivilege(relation, Privilege.UPDATE, context.caller());
      RowPolicyCheck.requireUnrestricted(relation);
    }
    RowPolicyCheck check = RowPolicyCheck.of(relation, sessions);
    TableIdentifier name = TableAccess.identifier(relation);
    return writer
        .commits()
        .untilNoConflict(
            () -> VerifiedCommits.load(catalogs, name, context),
            context,
            table -> insertOnce(insert, table, check, rows, context, progress));
  }

  private WriteResult insertOnce(
      DataCommand.Insert insert,
      Table table,
      RowPolicyCheck check,
      @Nullable ParameterRows rows,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableIdentifier name = check.table();
    List<String> columns = InsertColumns.of(insert, TableLayout.of(table));
    InsertRows values = new InsertRows(insert, TableLayout.of(table));
    ComposedSql text = rows == null ? values.addTo(new ComposedSql()) : values.batchQuery(rows);
    QueryContext bound = text.bind(context);
    try {
      OpenQuery query = StagedQuery.open(writer, sessions, bound, text, progress);
      InsertColumns.requireMatching(columns, query);
      try (MappedSource source =
          query.mapTo(columns, Isolation.of(query.session().countReferences(name) > 0))) {
        query.reportLineage(progress, name, false, columns);
        return insert.orReplace()
            ? replacement.replace(table, source, LoadRecord.NONE, bound, progress)
            : writer.append(table, source, check, LoadRecord.NONE, bound, progress);
      }
    } catch (WeirException failure) {
      throw values.explain(failure, sessions, context);
    }
  }

  /**
   * Atomically creates a table with the columns and rows of a query.
   *
   * @param replace whether the table exists and the caller may replace it
   */
  public WriteResult createAs(
      TableCommand.CreateTableAs command, boolean replace, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.qualified(command.table(), context);
    return schedule(command, name, replace, context, progress).result();
  }

  private WriteResult create(
      TableCommand.CreateTableAs command, boolean replace, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.qualified(command.table(), context);
    if (!replace) {
      return createOnce(command, name, null, context, progress);
    }
    TableIdentifier exact = access.find(name, context).map(TableAccess::identifier).orElse(name);
    return writer
        .commits()
        .untilNoConflict(
            () -> creation.loadReplaced(exact, context),
            context,
            existing -> createOnce(command, exact, existing, context, progress));
  }

  private WriteResult createOnce(
      TableCommand.CreateTableAs command,
      TableIdentifier name,
      @Nullable Table existing,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    ComposedSql text = new ComposedSql().add(command.query());
    QueryContext bound = text.bind(context);
    OpenQuery query = StagedQuery.open(writer, sessions, bound, text, progress);
    List<String> columns = query.columns().stream().map(Map.Entry::getKey).toList();
    try (MappedSource source =
        query.mapTo(columns, Isolation.of(query.session().countReferences(name) > 0))) {
      query.reportLineage(progress, name, true, columns);
      TableDefinition definition = TableDefinition.derived(query.columns(), command.clauses());
      if (existing != null) {
        return new TableReplacement(writer, creation, name, existing, definition, bound)
            .write(source, LoadRecord.NONE, progress);
      }
      Transaction transaction = creation.begin(name, definition, context);
      return creation.finish(
          transaction, () -> writer.create(transaction, source, LoadRecord.NONE, bound, progress));
    }
  }

  private WriteResult copy(DataCommand.Copy copy, QueryContext context, Progress progress)
      throws InterruptedException {
    LoadOptions options = LoadOptions.of(copy.options(), copy.columns(), toolOf(copy, context));
    try (CopyFiles files = new CopyFiles(uploads, bucket, config.importFolders())) {
      return loader.load(
          context, copy.table(), files.open(copy.files(), context), options, progress);
    }
  }

  /**
   * Returns the client (SQL, CLI or REST) whose option syntax error messages should use. For an
   * upload this is not SQL, because Weir generated the COPY statement.
   */
  private static FileOption.Tool toolOf(DataCommand.Copy copy, QueryContext context) {
    if (!copy.files().getFirst().startsWith(UploadDirectory.REFERENCE_PREFIX)) {
      return FileOption.Tool.SQL;
    }
    return context.origin().kind() == Origin.Kind.CLI
        ? FileOption.Tool.COMMAND
        : FileOption.Tool.REST;
  }

  /** Previews how a file would be loaded. */
  public FilePreview preview(FileUpload request, Upload file) throws InterruptedException {
    try (SessionOpener.Reservation memory = sessions.reserve(file.id(), null)) {
      return previews.of(request, file);
    }
  }

  @Override
  public void close() throws IOException {
    staging.close();
  }
}
