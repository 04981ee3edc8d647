package dev.weir.engine.write.ddl;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.ConstraintGuard;
import dev.weir.engine.write.file.LiveFile;
import dev.weir.engine.write.file.NullSearch;
import dev.weir.engine.write.file.TableVersion;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.sql.SqlText;
import java.util.List;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;

/**
 * Makes a column NOT NULL after verifying all rows. The commit adds an empty snapshot, because an
 * Iceberg REST catalog checks for concurrent writes only in a commit that moves the branch. Writes
 * that commit later are checked by {@link ConstraintGuard}. Thread-safe.
 */
public final class NotNullChange {
  private final TableWriter writer;

  public NotNullChange(TableWriter writer) {
    this.writer = writer;
  }

  /**
   * @throws WeirException NULL_NOT_ALLOWED if a row has NULL in the column
   */
  public void apply(Table table, Types.NestedField column, QueryContext context)
      throws InterruptedException {
    if (column.isRequired()) {
      return;
    }

    try (StagedWork work = writer.begin(context)) {
      WriteScope scope = new WriteScope(writer, table, context, work);
      int schemaId = table.schema().schemaId();
      // The bulk of the rows is verified first, while other writers can still commit.
      TableVersion verified =
          TableVersion.of(table, table.currentSnapshot(), Expressions.alwaysTrue());
      requireNoNulls(scope, verified.all(), column);
      var unused =
          writer
              .commits()
              .commit(
                  table,
                  context,
                  pinned -> {
                    ConstraintGuard.requireSchema(pinned, schemaId);
                    TableVersion now =
                        TableVersion.of(pinned, pinned.currentSnapshot(), Expressions.alwaysTrue());
                    requireNoNulls(scope, now.changedSince(verified), column);
                    Transaction change = pinned.newTransaction();
                    change
                        .updateSchema()
                        .allowIncompatibleChanges()
                        .requireColumn(column.name())
                        .commit();
                    change.newFastAppend().commit();
                    change.commitTransaction();
                    return true;
                  });
    } catch (RuntimeException failure) {
      throw CommitFailures.of(failure, "make the column " + column.name() + " NOT NULL");
    }
  }

  static void requireNoNulls(WriteScope scope, List<LiveFile> files, Types.NestedField column)
      throws InterruptedException {
    if (NullSearch.finds(scope, files, column)) {
      throw new WeirException(
          ErrorCode.NULL_NOT_ALLOWED,
          "the column " + column.name() + " cannot become NOT NULL: a row has no value in it",
          "Nothing was changed. UPDATE or DELETE the rows WHERE "
              + SqlText.readable(column.name())
              + " IS NULL, then try again.");
    }
  }
}
