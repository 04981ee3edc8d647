package dev.weir.engine.command;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.ShowCommand;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.apply.RejectedRows;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;

/** Runs SHOW REJECTED ROWS. Thread-safe. */
record RejectedRowsStatement(TableWriter writer, CatalogProvider catalogs, TableAccess access) {

  CommandOutput run(ShowCommand.ShowRejectedRows show, QueryContext context, Progress progress)
      throws InterruptedException {
    Table table = VerifiedCommits.load(catalogs, requireReadable(show.table(), context), context);
    List<RejectedRows.Row> rows;
    try (StagedWork work = writer.begin(context)) {
      rows =
          RejectedRows.list(
              new WriteScope(writer, table, context, work), show.offset(), show.limit());
    }
    long older = RejectedRows.count(table.properties()) - show.offset() - rows.size();
    if (older > 0) {
      progress.warn(
          WarningCode.INCOMPLETE.of(
              rows.size() == show.limit()
                  ? "%s older rows were rejected. Use OFFSET to read them.".formatted(older)
                  : "%s older rows were rejected. A table retains the last %s rejected rows for %s days."
                      .formatted(older, RejectedRows.ROWS_MAX, RejectedRows.RETENTION.toDays())));
    }
    CommandOutput result = new CommandOutput();
    for (RejectedRows.Row row : rows) {
      result.add(
          row.number(), row.rejectedAt().toString(), row.position(), row.reason(), row.raw());
    }
    return result;
  }

  /** Policies cannot be applied to the raw text of a row, so the caller must have none. */
  private TableIdentifier requireReadable(TableIdentifier written, QueryContext context) {
    Relation relation = access.require(written, RelationKind.TABLE, Privilege.SELECT, context);
    TableIdentifier name = TableAccess.identifier(relation);
    if (relation.getPolicy().getRowFiltersCount() + relation.getPolicy().getColumnMasksCount()
        > 0) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "a row filter or column mask hides data of "
              + name
              + " from you, so you cannot read its rejected rows",
          "Ask a user who can read the whole table.");
    }
    return name;
  }
}
