package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.WritePolicies;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.file.DataFileWriter;
import dev.weir.engine.write.file.GeneratedValues;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.engine.write.source.ChangedRows;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Executes DELETE, UPDATE and MERGE. A query with the caller's privileges yields the identities of
 * the affected rows and their new values. One commit removes the old rows and adds the new ones. If
 * one of those rows changed concurrently, the statement runs again. Thread-safe.
 */
public final class RowChangeExecutor {
  private final TableWriter writer;

  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final SessionOpener sessions;
  private final ChangedRows receiver;

  public RowChangeExecutor(
      TableWriter writer,
      CatalogProvider catalogs,
      TableAccess access,
      SessionOpener sessions,
      ChangedRows receiver) {
    this.receiver = receiver;

    this.writer = writer;

    this.catalogs = catalogs;
    this.access = access;
    this.sessions = sessions;
  }

  /**
   * Deletes the rows that match the condition.
   *
   * @param rows the parameter rows of a batch execution; null for a single execution
   */
  public WriteResult delete(
      DataCommand.Delete delete,
      @Nullable ParameterRows rows,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    Relation relation = require(delete.table(), Privilege.DELETE, context);
    boolean all = delete.where() == null && delete.using() == null && delete.with() == null;
    if (all
        && receiver == ChangedRows.NONE
        && WritePolicies.of(relation.getPolicy(), Privilege.DELETE).getRowFiltersCount() == 0) {
      return new TableTruncation(writer, catalogs).run(relation, false, context);
    }
    return execute(
        relation,
        Set.of(Privilege.DELETE),
        layout -> ChangeStatement.of(relation, delete, layout, rows),
        context,
        progress);
  }

  /** Deletes all rows, and forgets the load IDs and tombstones. */
  public WriteResult truncate(DataCommand.Truncate truncate, QueryContext context)
      throws InterruptedException {
    Relation relation = require(truncate.table(), Privilege.DELETE, context);
    if (!context.caller().admin() && relation.getPolicy().getRowFiltersCount() > 0) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "a row filter hides rows of "
              + TableAccess.identifier(relation)
              + " from you, and TRUNCATE would delete them too",
          "Use DELETE FROM, which deletes only the rows that you can see.");
    }
    RowPolicyCheck.requireAllRows(relation, Privilege.DELETE);
    return new TableTruncation(writer, catalogs).run(relation, true, context);
  }

  /**
   * Updates the rows that match the condition.
   *
   * @param rows see {@link #delete}
   */
  public WriteResult update(
      DataCommand.Update update,
      @Nullable ParameterRows rows,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    Relation relation = require(update.table(), Privilege.UPDATE, context);
    return execute(
        relation,
        Set.of(Privilege.UPDATE),
        layout -> ChangeStatement.of(relation, update, layout, rows),
        context,
        progress);
  }

  /** Returns the target table after checking that the caller may change its rows. */
  public Relation require(TableIdentifier name, Privilege privilege, QueryContext context) {
    if (context.request().asOf() != null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "cannot modify a table in a time travel request",
          "Send the statement without asOf.");
    }
    Relation relation = access.require(name, RelationKind.TABLE, privilege, context);
    if (!context.caller().admin() && relation.getPolicy().getColumnMasksCount() > 0) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "you cannot modify "
              + TableAccess.identifier(relation)
              + " because some of its columns are masked for you",
          "Ask an administrator for a role without masks on the table's columns.");
    }
    return relation;
  }

  /** Executes a MERGE, which requires the privilege of each action that it has. */
  public WriteResult merge(DataCommand.Merge merge, QueryContext context, Progress progress)
      throws InterruptedException {
    Relation relation = require(merge.table(), Privilege.SELECT, context);
    merge
        .privileges()
        .forEach(each -> TableAccess.requirePrivilege(relation, each, context.caller()));
    try {
      return execute(
          relation,
          merge.privileges(),
          layout -> new MergeStatement(relation, merge, layout, sessions, context),
          context,
          progress);
    } catch (WeirException failure) {
      throw MergeErrors.explain(failure, merge);
    }
  }

  /**
   * Executes a statement in one commit.
   *
   * @param relation the target, from {@link #require}
   * @param statement binds the statement to the table's layout; called for each run
   */
  public WriteResult execute(
      Relation relation,
      Set<Privilege> privileges,
      Function<TableLayout, RowChanges> statement,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.identifier(relation);
    RowPolicyCheck check = RowPolicyCheck.of(relation, privileges, sessions);
    return writer
        .commits()
        .untilNoConflict(
            () -> VerifiedCommits.load(catalogs, name, context),
            context,
            table ->
                executeOnce(
                    table, statement.apply(TableLayout.of(table)), check, context, progress));
  }

  WriteResult executeOnce(
      Table table,
      RowChanges statement,
      RowPolicyCheck check,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table);
    TableLayout staged = StagedChanges.layoutOf(layout, statement.writesRows());
    ComposedSql text = statement.query();
    QueryContext bound = text.bind(context);
    CancellableSqlRunner run = new CancellableSqlRunner(bound, progress);
    try (StagedWork work = writer.begin(context)) {
      Isolation isolation;
      Snapshot base;
      Path inOrder = null;
      List<WrittenFile> rows;
      OpenQuery query = QuerySource.open(sessions, bound, text, run);
      try (MappedSource source =
          query.mapTo(staged.schema().columns().stream().map(Types.NestedField::name).toList())) {
        query.reportLineage(progress, check.table(), false, statement.changedColumns());
        base = query.snapshotOf(check.table(), table);
        isolation = statement.isolation(table, query.session().countReferences(check.table()));
        try {
          String changes = source.query(staged);
          if (statement.changesKey()) {
            changes =
                GeneratedValues.addTo(
                    changes,
                    StagedChanges.IS_INSERT,
                    layout,
                    new WriteScope(writer, table, context, work, run),
                    source.connection());
          }
          if (receiver != ChangedRows.NONE) {
            inOrder = run.stage(source.connection(), changes, work);
            changes = "FROM " + StoredFiles.writtenRelation(List.of(inOrder));
          }
          rows =
              DataFileWriter.write(
                  run, source.connection(), changes, staged, work.newPath("changes"));
        } catch (SQLException failure) {
          throw source.explain(run, staged, failure);
        }
      }
      if (rows.isEmpty()) {
        return WriteResult.EMPTY;
      }
      return new StagedChangesCommit(
              new WriteScope(writer, table, context, work), layout, statement, check, receiver)
          .run(new StagedChanges(layout, staged, rows, inOrder), base, isolation);
    }
  }
}
