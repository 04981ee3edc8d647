package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.commit.ManifestExecutors;
import dev.weir.engine.write.commit.RowState;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.commit.WriteId;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.file.CancellableSqlRunner;
import dev.weir.engine.write.file.ChangedRows;
import dev.weir.engine.write.file.DataFileWriter;
import dev.weir.engine.write.file.DuplicateKey;
import dev.weir.engine.write.file.GeneratedValues;
import dev.weir.engine.write.file.KeyCheck;
import dev.weir.engine.write.file.KeyRange;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.MappedSource;
import dev.weir.engine.write.file.PendingRows;
import dev.weir.engine.write.file.RowCommit;
import dev.weir.engine.write.file.RowLocator;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.file.RowPositions;
import dev.weir.engine.write.file.StagedWork;
import dev.weir.engine.write.file.StoredFiles;
import dev.weir.engine.write.file.TableVersion;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.iceberg.DeleteFiles;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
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
    if (all && receiver == ChangedRows.NONE && relation.getPolicy().getRowFiltersCount() == 0) {
      return deleteAll(relation, false, context);
    }
    TableIdentifier name = TableAccess.identifier(relation);
    return execute(
        relation, layout -> ChangeStatement.of(name, delete, layout, rows), context, progress);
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
    return deleteAll(relation, true, context);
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
    TableIdentifier name = TableAccess.identifier(relation);
    return execute(
        relation, layout -> ChangeStatement.of(name, update, layout, rows), context, progress);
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

  private WriteResult deleteAll(Relation relation, boolean reset, QueryContext context)
      throws InterruptedException {
    TableIdentifier name = TableAccess.identifier(relation);
    Table table = VerifiedCommits.load(catalogs, name, context);
    try {
      return writer.commits().commit(table, context, pinned -> deleteAll(pinned, reset, context));
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, "delete the rows of " + name);
    }
  }

  private WriteResult deleteAll(Table table, boolean reset, QueryContext context)
      throws InterruptedException {
    Transaction change = table.newTransaction();
    long rows = countRows(table, context);
    if (table.currentSnapshot() != null) {
      DeleteFiles delete =
          change
              .newDelete()
              .scanManifestsWith(ManifestExecutors.of(table))
              .deleteFromRowFilter(Expressions.alwaysTrue());
      WriteId.of(context).recordIn(delete, rows);
      Isolation.SNAPSHOT
          .overriddenBy(table, TableProperties.DELETE_ISOLATION_LEVEL)
          .recordIn(delete, context);
      delete.commit();
    }
    if (reset) {
      RowState.clear(change);
    }
    change.commitTransaction();
    return WriteResult.of(rows, List.of());
  }

  private long countRows(Table table, QueryContext context) throws InterruptedException {
    long rows = 0;
    try (StagedWork work = writer.begin(context)) {
      WriteScope scope = new WriteScope(writer, table, context, work);
      for (LiveFile file :
          TableVersion.of(table, table.currentSnapshot(), Expressions.alwaysTrue()).all()) {
        rows += file.file().recordCount();
        if (!file.deletes().isEmpty()) {
          String deleted = "SELECT count(*) FROM (" + scope.deletedPositions(file) + ")";
          rows -=
              scope.<Long>sql(
                  connection ->
                      scope
                          .run()
                          .query(
                              connection, deleted, count -> count.next() ? count.getLong(1) : 0));
        }
      }
    }
    return rows;
  }

  /** Executes a MERGE, which requires the privilege of each action that it has. */
  public WriteResult merge(DataCommand.Merge merge, QueryContext context, Progress progress)
      throws InterruptedException {
    Relation relation = require(merge.table(), Privilege.SELECT, context);
    merge
        .privileges()
        .forEach(each -> TableAccess.requirePrivilege(relation, each, context.caller()));
    TableIdentifier name = TableAccess.identifier(relation);
    try {
      return execute(
          relation,
          layout -> new MergeStatement(name, merge, layout, sessions, context),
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
      Function<TableLayout, RowChanges> statement,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.identifier(relation);
    RowPolicyCheck check = RowPolicyCheck.of(relation, sessions);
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
      return apply(
          new WriteScope(writer, table, context, work),
          layout,
          base,
          statement,
          new StagedChanges(layout, staged, rows, inOrder),
          check,
          isolation);
    }
  }

  private WriteResult apply(
      WriteScope scope,
      TableLayout layout,
      @Nullable Snapshot base,
      RowChanges statement,
      StagedChanges changes,
      RowPolicyCheck check,
      Isolation isolation)
      throws InterruptedException {
    Optional<DuplicateKey> repeated = changes.findRepeatedKey(scope);
    if (repeated.isPresent()) {
      throw statement.changedTwice(repeated.get());
    }
    long oldRows = statement.changesKey() ? changes.countOldRows(scope) : changes.rows();
    Expression range = oldRows == 0 ? Expressions.alwaysFalse() : changes.oldRange();
    TableVersion version = scope.version(base, range);
    RowLocator locator = new RowLocator(scope, layout);
    RowPositions removed = locator.find(version.all(), changes.oldRows());
    if (layout.keyColumns().isEmpty() && removed.rows() > 0 && removed.rows() < oldRows) {
      repeated = locator.findOverused(changes.oldRows(), removed, version);
      if (repeated.isPresent()) {
        throw statement.changedTwice(repeated.get());
      }
    }
    requireAllFound(removed.rows(), oldRows);

    List<WrittenFile> files =
        statement.writesRows()
            ? changes.writeNewRows(
                scope, removed.files().keySet().stream().map(version::require).toList())
            : List.of();
    Optional<Types.NestedField> nulls = KeyCheck.columnWithNulls(files, layout);
    if (nulls.isPresent()) {
      throw KeyCheck.nullValue(nulls.get(), layout.isKey(nulls.get()), 0);
    }
    writer.requireVisible(check, files, layout, scope.context());
    String newKeys =
        statement.changesKey() ? TableWriter.retainKeys(files, layout, scope.work()) : null;
    if (newKeys != null) {
      writer.requireUnique(scope.run(), files, layout);
      range = Expressions.or(range, KeyRange.ofKeys(files, layout));
      version = scope.version(base, range);
    }
    PendingRows pending =
        new PendingRows(layout, range, version, removed, newKeys, PendingRows.OnNewKey.CONFLICT);
    pending.requireNewKeysAbsent(scope);
    if (receiver != ChangedRows.NONE) {
      receiver.accept(
          changes.stageAffectedRows(
              scope,
              statement.writesRows(),
              removed.files().keySet().stream().map(version::require).toList()));
    }
    files =
        writer.split(
            scope.run(),
            files,
            oldRows == 0 ? layout : layout.withRowLineage(scope.table()),
            scope.work());
    boolean unused =
        new RowCommit(scope, pending, isolation).commit(files, changes.rows(), LoadRecord.NONE);
    return WriteResult.of(changes.rows(), files);
  }

  private static void requireAllFound(long found, long expected) {
    if (found > expected) {
      throw new WeirException(
          ErrorCode.PRIMARY_KEY_DUPLICATE,
          "the table has rows with the same key, written by another engine: "
              + found
              + " rows match the "
              + expected
              + " keys",
          "Nothing was written. Copy the table first, keeping one row per primary key.");
    }
    if (found < expected) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "only "
              + found
              + " of the "
              + expected
              + " rows to change were found in the table's data files",
          "Nothing was written. Another engine may have written a NULL key or wrong column bounds; copy the table with CREATE TABLE … AS SELECT.");
    }
  }
}
