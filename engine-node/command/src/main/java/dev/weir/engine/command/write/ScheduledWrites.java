package dev.weir.engine.command.write;

import dev.weir.contracts.bill.Workload;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DynamicTableCommand;
import dev.weir.engine.analyzer.command.ExportCommand;
import dev.weir.engine.analyzer.command.MaintenanceCommand;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.WriteCommand;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.maintenance.Compaction;
import dev.weir.engine.write.table.TableAccess;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Submits writes to the {@link WriteScheduler}, and waits for their results. Thread-safe. */
public final class ScheduledWrites {
  private final WriteExecutor executor;
  private final WritePlanner planner;
  private final WriteScheduler scheduler;

  ScheduledWrites(WriteExecutor executor, WritePlanner planner, WriteScheduler scheduler) {
    this.executor = executor;
    this.planner = planner;
    this.scheduler = scheduler;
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

  /** Exports a table or query to a file. A refused export resumes no cluster. */
  public WriteResult export(
      ExportCommand export, MetaStreamCalls leases, QueryContext context, Progress progress)
      throws InterruptedException {
    String location = executor.exporter().authorize(export, context).locationOf(export.key());
    try (ExportLease lease =
        ExportLease.acquire(leases, context.caller().tenant(), location, InstantSource.system())) {
      WriteResult result =
          scheduler
              .run(
                  context,
                  Workload.EXPORT,
                  null,
                  () -> Optional.of(planner.plan(export, context)),
                  progress,
                  cluster -> executor.execute(export, false, cluster, context, progress))
              .result();
      lease.reportLapse(export.destination(), context, progress::warn);
      return result;
    }
  }

  /** Refreshes a dynamic table. The context's statement must be the text of the task's command. */
  public WriteResult refresh(RefreshTask task, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier table = RefreshTask.tableOf(task.definition());
    return schedule(task.toCommand(), table, false, context, progress).result();
  }

  /** Resumes a cluster in time for a refresh; see {@link WriteScheduler#expectWrite}. */
  public void expectRefresh(Caller author, @Nullable String cluster, Duration delay) {
    scheduler.expectWrite(author, cluster, delay);
  }

  /**
   * Compacts a table's small data files and files with deletes, without changing any rows.
   *
   * @throws WeirException if it fails; earlier commits are not rolled back
   * @throws InterruptedException if it was cancelled; earlier commits are not rolled back
   */
  public Compaction.Outcome compact(
      MaintenanceCommand.Optimize optimize, QueryContext context, Progress progress)
      throws InterruptedException {
    return schedule(optimize, optimize.table(), false, context, progress).toCompaction();
  }

  /**
   * Returns the applier of streamed changes.
   *
   * @param service a caller who can write to every table of the tenant
   */
  public ChangeApplier applier(Caller service) {
    return new ScheduledChangeApplier(executor, planner, scheduler, service);
  }

  private static Workload workloadOf(WriteCommand command) {
    return switch (command) {
      case DataCommand.Copy load -> Workload.LOAD;
      case DataCommand change -> Workload.WRITE;
      case TableCommand.CreateTableAs create -> Workload.WRITE;
      case ExportCommand export -> Workload.EXPORT;
      case MaintenanceCommand.Optimize optimize -> Workload.MAINTENANCE;
      case DynamicTableCommand.RunRefresh refresh -> Workload.REFRESH;
    };
  }

  private WriteOutcome schedule(
      WriteCommand command,
      TableIdentifier table,
      boolean replace,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    return scheduler.run(
        context,
        workloadOf(command),
        TableAccess.qualified(table, context).toString(),
        () -> planner.plan(command, table, replace, context),
        progress,
        cluster -> executor.execute(command, replace, cluster, context, progress));
  }
}
