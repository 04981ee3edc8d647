package dev.weir.engine.write;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.analyzer.command.DataCommand.Assignment;
import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.KeyedRewrite.Keys;
import dev.weir.engine.write.KeyedRewrite.Outcome;
import dev.weir.engine.write.QuerySource.OpenQuery;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.DeleteFiles;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Executes DELETE and UPDATE with copy-on-write. The WHERE condition runs as a query with the
 * caller's privileges and yields the keys of the affected rows. The data files that contain those
 * keys are rewritten in one commit. If the table changed concurrently, the commit fails and the
 * whole statement is retried. Thread-safe.
 */
public final class RowChangeExecutor {
  private final TableWriter writer;
  private final RowReplacement replacement;
  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final SessionOpener sessions;

  public RowChangeExecutor(
      TableWriter writer,
      RowReplacement replacement,
      CatalogProvider catalogs,
      TableAccess access,
      SessionOpener sessions) {
    this.writer = writer;
    this.replacement = replacement;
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
    if (delete.where() == null && relation.getPolicy().getRowFiltersCount() == 0) {
      return deleteAll(relation, context);
    }
    return change(relation, delete.alias(), List.of(), delete.where(), rows, context, progress);
  }

  /** Deletes all rows. */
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
    return deleteAll(relation, context);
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
    return change(
        relation, update.alias(), update.assignments(), update.where(), rows, context, progress);
  }

  private Relation require(TableIdentifier name, Privilege privilege, QueryContext context) {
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

  private WriteResult deleteAll(Relation relation, QueryContext context)
      throws InterruptedException {
    TableIdentifier name = TableAccess.identifier(relation);
    Table table = VerifiedCommits.load(catalogs, name, context);
    Snapshot base = table.currentSnapshot();
    if (base == null) {
      return WriteResult.EMPTY;
    }
    long rows = countRows(table, base, context);
    IcebergCatalogCalls.run(
        "delete the rows of " + name,
        () -> {
          DeleteFiles delete =
              table
                  .newDelete()
                  .scanManifestsWith(ManifestExecutors.of(table))
                  .deleteFromRowFilter(Expressions.alwaysTrue());
          WriteId.of(context).recordIn(delete, rows);
          delete.commit();
        });
    return WriteResult.of(rows, List.of());
  }

  private long countRows(Table table, Snapshot base, QueryContext context)
      throws InterruptedException {
    long rows = 0;
    List<FileScanTask> changed = new ArrayList<>();
    for (FileScanTask file : StoredFiles.plan(table, base.snapshotId(), Expressions.alwaysTrue())) {
      if (file.deletes().isEmpty()) {
        rows += file.file().recordCount();
      } else {
        changed.add(file);
      }
    }
    if (changed.isEmpty()) {
      return rows;
    }
    List<Types.NestedField> any = List.of(table.schema().columns().getFirst());
    try (StagedWork work = writer.begin(context);
        WriteEnginePool.Lease lease = writer.engine().lease()) {
      String relation =
          StoredFiles.relation(table, writer.stored().fetch(table, changed, work), any, false);
      return rows
          + new CancellableSqlRunner(context, (done, bytes, percent) -> {})
              .query(
                  lease.connection(),
                  "SELECT count(*) FROM " + relation,
                  count -> count.next() ? count.getLong(1) : 0);
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, writer.config().stagingFolder());
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  private WriteResult change(
      Relation relation,
      @Nullable String alias,
      List<Assignment> assignments,
      @Nullable SqlSlice where,
      @Nullable ParameterRows rows,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.identifier(relation);
    RowPolicyCheck check = RowPolicyCheck.of(relation, sessions);
    for (int attempt = 1; ; attempt++) {
      Table table = VerifiedCommits.load(catalogs, name, context);
      TableLayout layout = TableLayout.of(table);
      ChangeStatement statement =
          new ChangeStatement(name, alias, assignments, where, layout, check, rows);
      try {
        return changeOnce(table, statement, context, progress);
      } catch (RuntimeException failure) {
        if (!CommitFailures.isConflict(failure) || attempt >= writer.config().commitAttemptsMax()) {
          throw CommitFailures.of(failure, "commit to " + name);
        }
      }
    }
  }

  private WriteResult changeOnce(
      Table table, ChangeStatement statement, QueryContext context, Progress progress)
      throws InterruptedException {
    ComposedSql text = statement.query();
    QueryContext bound = text.bind(context);
    CancellableSqlRunner run = new CancellableSqlRunner(bound, progress);
    TableLayout staged = statement.stagedLayout();
    try (StagedWork work = writer.begin(context)) {
      List<WrittenFile> rows;
      OpenQuery query = QuerySource.open(sessions, bound, text, run);
      try (MappedSource source =
          query.mapTo(staged.schema().columns().stream().map(Types.NestedField::name).toList())) {
        query.reportLineage(progress, statement.name(), false, statement.changedColumns());
        Snapshot base = table.currentSnapshot();
        if (base == null) {
          return WriteResult.EMPTY;
        }
        if (!query.isPinnedTo(statement.name(), base)) {
          throw new CommitFailedException("the table has changed since the statement was planned");
        }
        rows = stage(run, source, staged, work);
        if (rows.isEmpty()) {
          return WriteResult.EMPTY;
        }
        requireNotNull(run, source, rows, statement);
      }
      return rewrite(run, table, statement, rows, context, work);
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, writer.config().stagingFolder());
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  private static List<WrittenFile> stage(
      CancellableSqlRunner run, MappedSource source, TableLayout staged, StagedWork work)
      throws InterruptedException {
    try {
      return DataFileWriter.write(
          run, source.connection(), source.query(staged), staged, work.newPath("changes"));
    } catch (SQLException failure) {
      throw source.explain(run, staged, failure);
    }
  }

  private static void requireNotNull(
      CancellableSqlRunner run,
      MappedSource source,
      List<WrittenFile> rows,
      ChangeStatement statement)
      throws InterruptedException {
    TableLayout layout = statement.layout();
    Optional<Types.NestedField> missing = KeyCheck.columnWithNulls(rows, layout);
    if (missing.isPresent()) {
      Types.NestedField field = missing.get();
      long row = source.firstNull(run, layout, field.name());
      throw KeyCheck.nullValue(field, layout.isKey(field), row);
    }
  }

  private WriteResult rewrite(
      CancellableSqlRunner run,
      Table table,
      ChangeStatement statement,
      List<WrittenFile> rows,
      QueryContext context,
      StagedWork work)
      throws SQLException, IOException, InterruptedException {
    TableLayout layout = statement.layout();
    Snapshot base = table.currentSnapshot();
    List<Types.NestedField> oldKey = new ArrayList<>();
    List<Types.NestedField> stagedColumns = statement.stagedLayout().schema().columns();
    for (int i = 0; i < layout.identityColumns().size(); i++) {
      oldKey.add(stagedColumns.get(i));
    }
    String changes = StoredFiles.writtenRelation(rows.stream().map(WrittenFile::path).toList());
    boolean update = statement.isUpdate();
    Keys keys = new Keys(changes, ChangedKeys.range(rows, oldKey, layout), update ? changes : null);
    try (WriteEnginePool.Lease lease = writer.engine().lease()) {
      DuckDBConnection connection = lease.connection();
      boolean keyed = !layout.keyColumns().isEmpty();
      if (keyed) {
        ChangedKeys.requireUniqueOldKeys(run, connection, rows, oldKey);
      }
      if (update) {
        statement.check().require(run, connection, rows, layout.identityColumns());
      }
      if (statement.changesKey()) {
        ChangedKeys.requireUniqueNewKeys(
            writer, run, connection, table, base.snapshotId(), statement, rows, changes, work);
      }
      Outcome outcome =
          replacement
              .rewrite()
              .rewrite(run, connection, table, base.snapshotId(), layout, keys, work);
      long changed = TableWriter.rowsOf(rows);
      if (keyed && outcome.rows() != changed) {
        throw new WeirException(
            ErrorCode.PRIMARY_KEY_DUPLICATE,
            "the table has rows with the same key, written by another engine: "
                + outcome.rows()
                + " rows match the "
                + changed
                + " keys",
            "Nothing was written. Copy the table first, keeping one row per primary key.");
      }
      replacement.commitOnce(
          table,
          base,
          outcome,
          List.of(),
          Expressions.alwaysTrue(),
          LoadRecord.NONE,
          context,
          work);
      return WriteResult.of(outcome.rows(), outcome.written());
    }
  }
}
