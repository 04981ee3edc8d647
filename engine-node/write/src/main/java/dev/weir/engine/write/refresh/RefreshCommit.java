package dev.weir.engine.write.refresh;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.dynamic.DynamicTableStatus.RefreshMode;
import dev.weir.contracts.task.Retries;
import dev.weir.engine.analyzer.refresh.RefreshState;
import dev.weir.engine.analyzer.refresh.RefreshTask;
import dev.weir.engine.analyzer.refresh.RowHistory;
import dev.weir.engine.write.commit.ManifestExecutors;
import dev.weir.engine.write.commit.WriteId;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.TableDefinition;
import dev.weir.storage.iceberg.RowExpiration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SnapshotUpdate;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.TypeUtil;

/**
 * Commits the files of a refresh together with its {@link RefreshState}. Every refresh adds a
 * snapshot, even without files, because the catalog detects a concurrent commit by the snapshot.
 *
 * @param append whether the files are added to the present rows instead of replacing them
 * @param reason why the refresh has this mode
 */
record RefreshCommit(RefreshTask task, RefreshMode mode, boolean append, String reason) {
  /** Stages a replacement again after a refresh of the old definition overtook it. */
  private static final RetryPolicy<Object> REPLACE_CONFLICTS =
      Retries.when(RuntimeException.class, CommitFailures::isConflict).withMaxAttempts(10).build();

  /** Fails unless the table is still in the state for which the refresh was planned. */
  static void requirePlanned(RefreshTask task, Table table) {
    Map<String, String> properties = table.properties();
    if (!task.definition().id().equals(properties.get(DynamicTableDefinition.ID_PROPERTY))
        || !table.uuid().toString().equals(task.definition().target().uuid())) {
      throw RefreshTask.outdated("the table was replaced");
    }
    if (!Objects.equals(task.expectedState(), properties.get(RefreshState.PROPERTY))) {
      throw RefreshTask.outdated("another refresh committed");
    }
    RefreshTask.Baseline baseline = task.baseline();
    TableMetadata metadata = ((HasTableOperations) table).operations().current();
    long current = RowHistory.idOf(table.currentSnapshot());
    if (baseline != null
        && !RowHistory.between(table.name(), metadata, baseline.snapshot(), current, table.io())
            .isEmpty()) {
      throw RefreshTask.outdated("another client changed the table's rows");
    }
  }

  /**
   * Refreshes an existing table.
   *
   * @param columns the query's columns
   * @param written the schema with which the files were written
   */
  void refresh(
      WriteScope scope, TableDefinition columns, Schema written, List<DataFile> files, long rows)
      throws InterruptedException {
    var unused =
        scope
            .writer()
            .commits()
            .commit(
                scope.table(),
                scope.context(),
                pinned -> {
                  requirePlanned(task, pinned);
                  Transaction transaction = pinned.newTransaction();
                  RefreshedColumns.align(transaction, columns);
                  commit(transaction, written, files, rows);
                  return true;
                });
  }

  /**
   * Creates or replaces the table.
   *
   * @param draft the transaction for whose table the files were written
   * @param replacement stages the replacement on the table's latest state
   */
  void create(
      Transaction draft, Supplier<Transaction> replacement, List<DataFile> files, long rows) {
    Table written = draft.table();
    if (!Objects.requireNonNull(task.creation()).replace()) {
      commit(draft, written.schema(), files, rows);
      return;
    }
    Retries.run(
        REPLACE_CONFLICTS,
        () -> {
          Transaction transaction = replacement.get();
          if (!transaction.table().location().equals(written.location())
              || transaction.table().spec().specId() != written.spec().specId()) {
            throw RefreshTask.outdated("the table was replaced");
          }
          commit(transaction, written.schema(), files, rows);
        });
  }

  private void commit(Transaction transaction, Schema written, List<DataFile> files, long rows) {
    Table table = transaction.table();
    if (!TypeUtil.indexByName(table.schema().asStruct())
        .equals(TypeUtil.indexByName(written.asStruct()))) {
      throw RefreshTask.outdated("the table's columns were changed");
    }
    SnapshotUpdate<?> update;
    if (append) {
      AppendFiles appended = transaction.newAppend();
      files.forEach(appended::appendFile);
      update = appended;
    } else {
      OverwriteFiles all =
          transaction.newOverwrite().overwriteByRowFilter(Expressions.alwaysTrue());
      files.forEach(all::addFile);
      update = all;
    }
    update.scanManifestsWith(ManifestExecutors.of(table));
    new WriteId(null).recordIn(update, rows);
    update.commit();
    long snapshot = table.currentSnapshot().snapshotId();
    RefreshState state =
        new RefreshState(task.fingerprint(), task.sources(), snapshot, mode, reason);
    transaction
        .updateProperties()
        .set(DynamicTableDefinition.ID_PROPERTY, task.definition().id())
        .set(RefreshState.PROPERTY, state.toJson())
        // A replaced table retains its properties, but a dynamic table's rows cannot expire.
        .remove(RowExpiration.COLUMN)
        .remove(RowExpiration.DAYS)
        .commit();
    transaction.commitTransaction();
  }
}
