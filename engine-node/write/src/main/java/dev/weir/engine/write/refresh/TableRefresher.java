package dev.weir.engine.write.refresh;

import dev.weir.contracts.dynamic.DynamicTableStatus.RefreshMode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.refresh.IncrementalPlan;
import dev.weir.engine.analyzer.refresh.RefreshQuery;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.analyzer.refresh.RowHistory;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.ddl.TableCreator;
import dev.weir.engine.write.dml.ComposedSql;
import dev.weir.engine.write.dml.QuerySource;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.storage.iceberg.LocationGuard;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Executes one refresh of a dynamic table: runs its query on all rows or on the appended rows of
 * the planned snapshots, writes the files and commits them. Thread-safe.
 */
public final class TableRefresher {
  private static final TableCommand.TableClauses NO_CLAUSES =
      new TableCommand.TableClauses(List.of(), List.of(), List.of(), Map.of());

  private final TableWriter writer;
  private final TableCreator creator;
  private final CatalogProvider catalogs;
  private final SessionOpener sessions;

  public TableRefresher(
      TableWriter writer, TableCreator creator, CatalogProvider catalogs, SessionOpener sessions) {
    this.writer = writer;
    this.creator = creator;
    this.catalogs = catalogs;
    this.sessions = sessions;
  }

  /**
   * Binds the query of a CREATE statement without reading rows.
   *
   * @throws WeirException if the query is invalid, with the position in the statement
   */
  public static void validate(SqlSlice query, SessionOpener sessions, QueryContext context) {
    ComposedSql text = new ComposedSql().add(query);
    try {
      if (sessions.parse(query.text()).mode() != Dialect.Mode.RUN) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "a dynamic table cannot be defined by EXPLAIN",
            "Write a query after AS.");
      }
      try (SqlSession session = sessions.openEmpty(context, query.text())) {
        try (PreparedStatement bound = session.connection().prepareStatement(session.sql())) {
          bound.getMetaData();
        } catch (SQLException failure) {
          throw session.failure(failure);
        }
      }
    } catch (WeirException failure) {
      throw text.mapPosition(failure);
    }
  }

  /**
   * Runs a refresh.
   *
   * @param context has the table's author as its caller
   * @throws WeirException COMMIT_CONFLICT if the refresh must be planned again; nothing was written
   */
  public WriteResult run(RefreshTask task, QueryContext context, Progress progress)
      throws InterruptedException {
    TableIdentifier name = RefreshTask.tableOf(task.definition());
    try (StagedWork work = writer.begin(context)) {
      RefreshQuery query =
          RefreshQuery.resolve(
              task.definition(), sessions::parse, parsed -> sessions.resolve(context, parsed));
      if (!query.fingerprint().equals(task.fingerprint())) {
        throw RefreshTask.outdated("a view, column or policy changed");
      }
      Run run = new Run(task, name, query.at(task.sources()), context, progress, work);
      return task.creation() == null ? run.refresh() : run.create(task.creation());
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, "refresh " + name);
    }
  }

  /** One refresh. */
  private final class Run {
    private final RefreshTask task;
    private final TableIdentifier name;
    private final RefreshQuery query;
    private final IncrementalPlan plan;
    private final QueryContext context;
    private final Progress progress;
    private final StagedWork work;

    Run(
        RefreshTask task,
        TableIdentifier name,
        RefreshQuery query,
        QueryContext context,
        Progress progress,
        StagedWork work) {
      this.task = task;
      this.name = name;
      this.query = query;
      this.plan = IncrementalPlan.of(query);
      this.context = context;
      this.progress = progress;
      this.work = work;
    }

    WriteResult create(RefreshTask.Creation creation) throws InterruptedException {
      OpenQuery open = open(null);
      TableDefinition definition;
      Transaction draft;
      List<WrittenFile> files;
      try (MappedSource source = open.mapTo(names(open))) {
        open.reportLineage(progress, name, true, names(open));
        definition = TableDefinition.derived(open.columns(), creation.clauses());
        draft =
            creation.replace()
                ? creator.beginReplace(name, definition, context)
                : creator.begin(name, definition, context);
        files = write(source, draft.table());
      }
      RefreshCommit commit =
          new RefreshCommit(task, RefreshMode.FULL, true, reason(open, task.fullReason()));
      Supplier<Transaction> replacement = () -> creator.beginReplace(name, definition, context);
      return publish(
          draft.table(), files, (added, rows) -> commit.create(draft, replacement, added, rows));
    }

    WriteResult refresh() throws InterruptedException {
      Table table = VerifiedCommits.load(catalogs, name, context);
      RefreshCommit.requirePlanned(task, table);
      RefreshTask.Baseline baseline = task.baseline();
      if (baseline == null || plan.obstacle() != null) {
        return recompute(table, task.fullReason());
      }
      ResolvedTable source = query.sources().getFirst();
      String sourceName = source.name().toString();
      RowHistory history =
          RowHistory.between(
              sourceName,
              source.metadata(),
              baseline.sources().getOrDefault(sourceName, RowHistory.NO_SNAPSHOT),
              RowHistory.idOf(source.snapshot()),
              table.io());
      if (!history.complete()) {
        return recompute(
            table,
            "the source was replaced or restored, or its snapshots since the last refresh have expired");
      }
      if (!history.onlyAppends()) {
        return recompute(table, "rows of the source were updated or deleted");
      }
      LocationGuard guard = new LocationGuard(sourceName, source.metadata().location());
      WriteResult result = apply(table, history.addedFiles(guard, source.metadata(), table.io()));
      return result == null
          ? recompute(table, "the table's columns differ from the query's")
          : result;
    }

    /** Applies appended files. Returns null if the result's columns do not allow it. */
    private @Nullable WriteResult apply(Table table, List<DataFile> appended)
        throws InterruptedException {
      OpenQuery open = open(appended);
      List<WrittenFile> files;
      try (MappedSource source = open.mapTo(names(open))) {
        if (plan.withColumns(open.columns()).obstacle() != null
            || !RefreshedColumns.match(table, columns(open))) {
          return null;
        }
        files = write(source, table);
      }
      boolean append = plan.merges().isEmpty() || files.isEmpty();
      RefreshCommit commit =
          new RefreshCommit(
              task, RefreshMode.INCREMENTAL, append, "the source only received new rows");
      if (!append) {
        files =
            GroupMerge.write(new WriteScope(writer, table, context, work), plan, files, progress);
      }
      return commit(commit, table, table, files, columns(open));
    }

    private WriteResult recompute(Table table, String why) throws InterruptedException {
      OpenQuery open = open(null);
      // Never committed: it only assigns the field IDs that the files need.
      Transaction draft = table.newTransaction();
      List<WrittenFile> files;
      try (MappedSource source = open.mapTo(names(open))) {
        RefreshedColumns.align(draft, columns(open));
        files = write(source, draft.table());
      }
      RefreshCommit commit = new RefreshCommit(task, RefreshMode.FULL, false, reason(open, why));
      return commit(commit, table, draft.table(), files, columns(open));
    }

    private OpenQuery open(@Nullable List<DataFile> files) throws InterruptedException {
      SqlSession session = sessions.open(context, query.statement(), query.resolution(), files);
      // The outcome of a refresh must not depend on the protocol that requested it.
      return QuerySource.describe(
          session,
          new ComposedSql(),
          new CancellableSqlRunner(context, progress),
          context.deliversWarnings());
    }

    /** Prefers the reason that lies in the query, because it applies to every refresh. */
    private String reason(OpenQuery open, String otherwise) {
      return Objects.requireNonNullElse(plan.withColumns(open.columns()).obstacle(), otherwise);
    }

    private List<WrittenFile> write(MappedSource source, Table table) throws InterruptedException {
      return writer.stager().write(source, TableLayout.of(table), work, context, progress);
    }

    private WriteResult commit(
        RefreshCommit commit,
        Table table,
        Table draft,
        List<WrittenFile> files,
        TableDefinition columns)
        throws InterruptedException {
      WriteScope scope = new WriteScope(writer, table, context, work);
      Schema written = draft.schema();
      return publish(
          draft, files, (added, rows) -> commit.refresh(scope, columns, written, added, rows));
    }

    private WriteResult publish(Table table, List<WrittenFile> files, Commit commit)
        throws InterruptedException {
      List<DataFile> published =
          writer.publisher().publish(new WriteScope(writer, table, context, work), files);
      long rows = TableWriter.rowsOf(files);
      return writer.withdrawOnFailure(
          work,
          () -> published.stream().map(DataFile::location).toList(),
          () -> {
            commit.run(published, rows);
            return WriteResult.of(rows, files);
          });
    }
  }

  /** Commits published files. */
  @FunctionalInterface
  private interface Commit {
    void run(List<DataFile> files, long rows) throws InterruptedException;
  }

  private static List<String> names(OpenQuery query) {
    return query.columns().stream().map(Map.Entry::getKey).toList();
  }

  private static TableDefinition columns(OpenQuery query) {
    return TableDefinition.derived(query.columns(), NO_CLAUSES);
  }
}
