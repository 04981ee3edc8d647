package dev.weir.engine.write.dml;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand.Insert;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.commit.CommitLoop;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.file.RowReplacement;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.source.ChangedRows;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import java.util.List;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Executes INSERT … ON CONFLICT. A query joins the new rows with the table to compute the resulting
 * rows. These replace the rows with the same keys in one commit. If one of those rows changed
 * concurrently, the statement runs again. Thread-safe.
 */
public final class UpsertExecutor {
  private final CommitLoop commits;
  private final RowReplacement replacement;
  private final RowChangeExecutor changes;
  private final ChangedRows receiver;
  private final CatalogProvider catalogs;
  private final SessionOpener sessions;

  public UpsertExecutor(
      TableWriter writer,
      CatalogProvider catalogs,
      TableAccess access,
      SessionOpener sessions,
      ChangedRows receiver) {
    this.receiver = receiver;
    this.commits = writer.commits();
    this.replacement = new RowReplacement(writer);
    this.changes = new RowChangeExecutor(writer, catalogs, access, sessions, receiver);
    this.catalogs = catalogs;
    this.sessions = sessions;
  }

  /**
   * Executes the statement.
   *
   * @param batch the parameter rows of a statement with one row of VALUES; null to run it once
   */
  public WriteResult run(
      Insert insert,
      Relation relation,
      @Nullable ParameterRows batch,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableIdentifier name = TableAccess.identifier(relation);
    if (!insert.conflict().assignments().isEmpty()) {
      TableAccess.requirePrivilege(relation, Privilege.UPDATE, context.caller());
    }
    RowPolicyCheck.requireUnrestricted(relation);
    return commits.untilNoConflict(
        () -> VerifiedCommits.load(catalogs, name, context),
        context,
        table -> {
          try {
            return runOnce(table, name, insert, batch, context, progress);
          } catch (WeirException failure) {
            throw batch != null
                ? failure
                : new InsertRows(insert, TableLayout.of(table)).explain(failure, sessions, context);
          }
        });
  }

  private WriteResult runOnce(
      Table table,
      TableIdentifier name,
      Insert insert,
      @Nullable ParameterRows batch,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table);
    ConflictTargets targets = ConflictTargets.of(insert, table);
    if (batch != null) {
      targets.requireBatchable();
    }
    List<String> columns = InsertColumns.of(insert, layout);
    InsertRows values = new InsertRows(insert, layout);
    ComposedSql rows = batch == null ? values.addTo(new ComposedSql()) : values.batchQuery(batch);
    OpenQuery given = open(rows, rows.bind(context), progress);
    InsertColumns.requireMatching(columns, given);
    given.session().close();
    UpsertStatement statement =
        new UpsertStatement(name, insert, insert.conflict(), columns, values, layout, targets);
    if (!targets.replacesByKey()) {
      return changes.executeOnce(
          table,
          new MatchingUpsert(statement),
          RowPolicyCheck.unrestricted(name),
          context,
          progress);
    }
    ComposedSql text = statement.query(batch);
    QueryContext bound = text.bind(context);
    OpenQuery query = open(text, bound, progress);
    List<String> all = layout.schema().columns().stream().map(Types.NestedField::name).toList();
    int generated = insert.conflict().assignments().isEmpty() ? 1 : 2;
    Isolation isolation = Isolation.of(query.session().countReferences(name) > generated);
    try (MappedSource source = query.mapTo(all, isolation, receiver)) {
      query.reportLineage(progress, name, false, all);
      return replacement.replaceIfUnchanged(
          table, query.snapshotOf(name, table), source, bound, progress);
    }
  }

  private OpenQuery open(ComposedSql text, QueryContext bound, Progress progress)
      throws InterruptedException {
    return QuerySource.open(sessions, bound, text, new CancellableSqlRunner(bound, progress));
  }
}
