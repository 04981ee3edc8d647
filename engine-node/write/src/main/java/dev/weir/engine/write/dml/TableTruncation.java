package dev.weir.engine.write.dml;

import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.ManifestExecutors;
import dev.weir.engine.write.commit.RowState;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.commit.WriteId;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.TableVersion;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.TableAccess;
import java.util.List;
import org.apache.iceberg.DeleteFiles;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expressions;

/**
 * Deletes all rows of a table without reading its data files. The caller authorizes it.
 * Thread-safe.
 */
record TableTruncation(TableWriter writer, CatalogProvider catalogs) {
  /**
   * @param reset whether to forget the load IDs and tombstones too
   */
  WriteResult run(Relation relation, boolean reset, QueryContext context)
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
}
