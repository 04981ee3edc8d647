package dev.weir.engine.write.dml;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.file.KeyCheck;
import dev.weir.engine.write.file.KeyRange;
import dev.weir.engine.write.file.PendingRows;
import dev.weir.engine.write.file.RowCommit;
import dev.weir.engine.write.file.RowLocator;
import dev.weir.engine.write.file.RowPolicyCheck;
import dev.weir.engine.write.file.RowPositions;
import dev.weir.engine.write.file.RowStager;
import dev.weir.engine.write.file.TableVersion;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteResult;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.file.WrittenFile;
import dev.weir.engine.write.source.ChangedRows;
import dev.weir.engine.write.source.DuplicateKey;
import dev.weir.engine.write.table.Isolation;
import dev.weir.engine.write.table.TableLayout;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Locates the old rows of {@link StagedChanges}, checks the new rows, and commits both. Single-use.
 */
record StagedChangesCommit(
    WriteScope scope,
    TableLayout layout,
    RowChanges statement,
    RowPolicyCheck check,
    ChangedRows receiver) {
  /**
   * @param base the snapshot from which the changes were computed
   */
  WriteResult run(StagedChanges changes, @Nullable Snapshot base, Isolation isolation)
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
    RowStager stager = scope.writer().stager();
    stager.requireVisible(check, files, layout, scope.context());
    String newKeys =
        statement.changesKey() ? TableWriter.retainKeys(files, layout, scope.work()) : null;
    if (newKeys != null) {
      stager.requireUnique(scope.run(), files, layout);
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
        stager.split(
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
