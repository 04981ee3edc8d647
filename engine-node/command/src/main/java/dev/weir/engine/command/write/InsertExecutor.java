package dev.weir.engine.command.write;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.DataCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.dml.ComposedSql;
import dev.weir.engine.write.dml.InsertColumns;
import dev.weir.engine.write.dml.InsertRows;
import dev.weir.engine.write.dml.ParameterRows;
import dev.weir.engine.write.dml.QuerySource.OpenQuery;
import dev.weir.engine.write.dml.StagedQuery;
import dev.weir.engine.write.dml.UpsertExecutor;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.file.RowReplacement;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.source.ChangedRows;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.engine.write.table.TableLayout;
import java.util.List;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/** Executes INSERT in this process. Thread-safe. */
record InsertExecutor(
    TableWriter writer,
    CatalogProvider catalogs,
    TableAccess access,
    SessionOpener sessions,
    ChangedRows receiver) {
  WriteResult run(
      DataCommand.Insert written,
      @Nullable ParameterRows rows,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    Relation relation =
        access.require(written.table(), RelationKind.TABLE, Privilege.INSERT, context);
    DataCommand.Insert insert = InsertColumns.byPosition(written, sessions, context);
    if (insert.conflict() != null) {
      return new UpsertExecutor(writer, catalogs, access, sessions, receiver)
          .run(insert, relation, rows, context, progress);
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
          query.mapTo(columns, Isolation.of(query.session().countReferences(name) > 0), receiver)) {
        query.reportLineage(progress, name, false, columns);
        return insert.orReplace()
            ? new RowReplacement(writer).replace(table, source, LoadRecord.NONE, bound, progress)
            : writer.append(table, source, check, LoadRecord.NONE, bound, progress);
      }
    } catch (WeirException failure) {
      throw values.explain(failure, sessions, context);
    }
  }
}
