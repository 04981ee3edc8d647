package dev.weir.engine.command.write;

import dev.weir.contracts.config.WriteConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.ExportCommand;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.WriteCommand;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.load.ParquetReader;
import dev.weir.engine.load.TableLoader;
import dev.weir.engine.load.export.FileExporter;
import dev.weir.engine.load.upload.Upload;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.WarningScope;
import dev.weir.engine.write.apply.AppliedChanges;
import dev.weir.engine.write.apply.ChangeExecutor;
import dev.weir.engine.write.apply.ChangeSet;
import dev.weir.engine.write.apply.ReadBudget;
import dev.weir.engine.write.ddl.TableCreator;
import dev.weir.engine.write.dml.ParameterRows;
import dev.weir.engine.write.dml.ReturningQuery;
import dev.weir.engine.write.dml.RowChangeExecutor;
import dev.weir.engine.write.file.RowReplacement;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.maintenance.Compaction;
import dev.weir.engine.write.refresh.TableRefresher;
import dev.weir.engine.write.source.ChangedRows;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.staging.WriteEnginePool;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Dispatches admitted writes to their executors in this process. Thread-safe. */
public final class WriteExecutor {
  private final WriteConfig config;
  private final TableWriter writer;
  private final SessionOpener sessions;
  private final UploadDirectory uploads;
  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final CopyExecutor copies;
  private final FileExporter exporter;

  private final CreateAsExecutor creations;
  private final TableRefresher refresher;
  private final Compaction compaction;
  private final ChangeExecutor changeSets;

  WriteExecutor(
      WriteConfig config,
      TableWriter writer,
      ObjectStore store,
      CatalogProvider catalogs,
      TableAccess access,
      SessionOpener sessions,
      UploadDirectory uploads) {
    TableCreator creation = new TableCreator(catalogs, access);
    TableLoader loader =
        new TableLoader(
            writer, new RowReplacement(writer), catalogs, access, creation, sessions, store);
    this.config = config;
    this.writer = writer;
    this.sessions = sessions;
    this.uploads = uploads;
    this.catalogs = catalogs;
    this.access = access;
    this.copies = new CopyExecutor(loader, uploads, store, sessions.buckets(), config);
    this.exporter = new FileExporter(writer, sessions);

    this.creations = new CreateAsExecutor(writer, creation, access, sessions);
    this.refresher = new TableRefresher(writer, creation, catalogs, sessions);
    this.compaction = new Compaction(writer, catalogs, access);
    this.changeSets = new ChangeExecutor(writer, catalogs, sessions, store);
  }

  /**
   * Executes an admitted write in this process.
   *
   * @param replace as for {@link ScheduledWrites#createAs}
   * @param cluster the ComputeCluster whose limits apply; null to apply only the node's limits
   */
  public WriteOutcome execute(
      WriteCommand command,
      boolean replace,
      @Nullable ClusterDefinition cluster,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    try (SessionOpener.Reservation memory = sessions.reserve(context.queryId(), cluster)) {
      ScopedValue.CallableOp<WriteOutcome, InterruptedException> write =
          () ->
              switch (command) {
                case DataCommand change -> WriteOutcome.of(change(change, context, progress));
                case ExportCommand export ->
                    WriteOutcome.of(exporter.run(export, context, progress));
                case TableCommand.CreateTableAs create ->
                    WriteOutcome.of(creations.run(create, replace, context, progress));
                case DynamicTableCommand.RunRefresh refresh ->
                    WriteOutcome.of(refresher.run(RefreshTask.of(refresh), context, progress));
                case MaintenanceCommand.Optimize optimize ->
                    WriteOutcome.of(compaction.run(optimize, context, progress));
              };
      // The outcome of a refresh must not depend on the protocol that requested it.
      return command instanceof DynamicTableCommand.RunRefresh && !context.deliversWarnings()
          ? write.call()
          : WarningScope.run(progress::warn, write);
    }
  }

  /**
   * Executes an admitted change set in this process.
   *
   * @param cluster as for {@link #execute}
   * @param beforeCommit receives the result before each attempt to commit it
   */
  public WriteOutcome apply(
      ChangeSet set,
      ReadBudget budget,
      @Nullable ClusterDefinition cluster,
      QueryContext context,
      Consumer<AppliedChanges> beforeCommit)
      throws InterruptedException {
    try (SessionOpener.Reservation memory = sessions.reserve(context.queryId(), cluster)) {
      return new WriteOutcome(
          WriteResult.EMPTY, 0, changeSets.apply(set, budget, context, beforeCommit).orElse(null));
    }
  }

  FileExporter exporter() {
    return exporter;
  }

  private WriteResult change(DataCommand command, QueryContext context, Progress progress)
      throws InterruptedException {
    String rows = context.request().parameterRows();
    return rows == null
        ? run(command, null, ChangedRows.NONE, context, progress)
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
      return run(command, new ParameterRows(file, types), ChangedRows.NONE, context, progress);
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, config.stagingFolder());
    }
  }

  private WriteResult run(
      DataCommand command,
      @Nullable ParameterRows rows,
      ChangedRows receiver,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    RowChangeExecutor changes = new RowChangeExecutor(writer, catalogs, access, sessions, receiver);
    return switch (command) {
      case DataCommand.Insert insert ->
          new InsertExecutor(writer, catalogs, access, sessions, receiver)
              .run(insert, rows, context, progress);
      case DataCommand.Copy copy -> copies.run(copy, context, progress);
      case DataCommand.Delete delete -> changes.delete(delete, rows, context, progress);
      case DataCommand.Update update -> changes.update(update, rows, context, progress);
      case DataCommand.Merge merge -> changes.merge(merge, context, progress);
      case DataCommand.Truncate truncate -> changes.truncate(truncate, context);
      case DataCommand.Returning returning -> {
        ReturningQuery query = new ReturningQuery(returning, catalogs, access, sessions, context);
        WriteResult result =
            run(returning.change(), rows, file -> query.report(file, progress), context, progress);
        if (result.rows() == 0) {
          query.report(null, progress);
        }
        yield result;
      }
    };
  }
}
