package dev.weir.engine.write.apply;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.write.commit.VerifiedCommits;
import dev.weir.engine.write.file.TableWriter;
import dev.weir.engine.write.file.WriteScope;
import dev.weir.engine.write.segment.SegmentStore;
import dev.weir.engine.write.source.HiddenValues;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.RowConflictException;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.StreamOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.iceberg.Table;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Executes an admitted {@link ChangeSet} in this process. It holds the table's turn throughout, so
 * only a writer in another process can make it start again. Thread-safe.
 */
public final class ChangeExecutor {
  private static final AppliedChanges NO_ROWS = new AppliedChanges(0, 0, List.of(), List.of());

  private final TableWriter writer;
  private final CatalogProvider catalogs;
  private final SessionOpener sessions;
  private final ObjectStore store;

  public ChangeExecutor(
      TableWriter writer, CatalogProvider catalogs, SessionOpener sessions, ObjectStore store) {
    this.writer = writer;
    this.catalogs = catalogs;
    this.sessions = sessions;
    this.store = store;
  }

  /**
   * Applies a set; see {@link ChangeApplier#apply}.
   *
   * @param budget if the set exceeds it, it fails with OUT_OF_MEMORY and writes nothing
   * @param beforeCommit receives the result before each attempt to commit it
   * @return empty, having written nothing, if the set is stale
   */
  public Optional<AppliedChanges> apply(
      ChangeSet changes,
      ReadBudget budget,
      QueryContext context,
      Consumer<AppliedChanges> beforeCommit)
      throws InterruptedException {
    return writer
        .commits()
        .exclusively(
            List.of(changes.tableUuid()),
            () ->
                writer
                    .commits()
                    .untilNoConflict(
                        () -> load(changes, context),
                        context,
                        table -> applyOnce(table, changes, budget, context, beforeCommit)));
  }

  private Table load(ChangeSet changes, QueryContext context) {
    Table table;
    try {
      table = VerifiedCommits.load(catalogs, changes.table(), context);
    } catch (WeirException failure) {
      throw failure.code() == ErrorCode.TABLE_NOT_FOUND
          ? gone(changes, "dropped or renamed", failure)
          : failure;
    }
    if (!table.uuid().equals(changes.tableUuid())) {
      throw gone(changes, "replaced by another table with that name", null);
    }
    return table;
  }

  private static WeirException gone(ChangeSet changes, String change, @Nullable Exception cause) {
    return new WeirException(
        ErrorCode.TABLE_NOT_FOUND,
        "cannot apply streamed rows: the table " + changes.table() + " was " + change,
        "Restore the table with UNDROP TABLE or its former name, or send the rows to the new table.",
        cause);
  }

  private Optional<AppliedChanges> applyOnce(
      Table table,
      ChangeSet changes,
      ReadBudget budget,
      QueryContext context,
      Consumer<AppliedChanges> beforeCommit)
      throws InterruptedException {
    if (!changes.appliesTo(table.properties())) {
      return Optional.empty();
    }
    try {
      return changes.segments().isEmpty()
          ? updateProperties(table, changes, context)
          : applySegments(table, changes, budget, context, beforeCommit);
    } catch (CommitFailedException conflict) {
      // Loading the table again also reports one that was replaced in the meantime.
      throw conflict instanceof RowConflictException
          ? conflict
          : new RowConflictException("replaced the table");
    }
  }

  private Optional<AppliedChanges> updateProperties(
      Table table, ChangeSet changes, QueryContext context) throws InterruptedException {
    return writer
        .commits()
        .commit(
            table,
            context,
            pinned -> {
              if (!changes.appliesTo(pinned.properties())) {
                return Optional.empty();
              }
              ChangeCommit.commitProperties(pinned, changes.updates());
              return Optional.of(NO_ROWS);
            });
  }

  private Optional<AppliedChanges> applySegments(
      Table table,
      ChangeSet changes,
      ReadBudget budget,
      QueryContext context,
      Consumer<AppliedChanges> beforeCommit)
      throws InterruptedException {
    try {
      return prepareAndCommit(table, changes, false, budget, context, beforeCommit);
    } catch (WeirException failure) {
      // A Stream stops instead, because its source retains the rows. A log's applier first splits
      // the set, because the rejection is conservative and must spare the valid records.
      if (!changes.isOneLogRecord() || !violatesConstraint(failure)) {
        throw failure;
      }
      return prepareAndCommit(table, changes, true, budget, context, beforeCommit);
    }
  }

  private static boolean violatesConstraint(WeirException failure) {
    return failure.code() == ErrorCode.CHECK_VIOLATION
        || failure.code() == ErrorCode.UNIQUE_VIOLATION
        || failure.getCause() instanceof HiddenValues.ConditionFailure;
  }

  private Optional<AppliedChanges> prepareAndCommit(
      Table table,
      ChangeSet changes,
      boolean rejectsViolations,
      ReadBudget budget,
      QueryContext context,
      Consumer<AppliedChanges> beforeCommit)
      throws InterruptedException {
    long now = System.currentTimeMillis();
    try (StagedWork work = writer.begin(context)) {
      WriteScope scope = new WriteScope(writer, table, context, work);
      PreparedChanges prepared;
      try {
        prepared = prepare(scope, changes, rejectsViolations, budget, now);
      } catch (WeirException failure) {
        // Another applier may have committed the segments and deleted them.
        if (!Thread.currentThread().isInterrupted()
            && !changes.appliesTo(load(changes, context).properties())) {
          return Optional.empty();
        }
        throw failure;
      }
      if (changes.strict() && prepared.result().rejectedRows() > 0) {
        // Only the decoder's reasons quote values, and a strict source sends no such row.
        throw new WeirException(
            ErrorCode.INVALID_RESOURCE,
            "the table %s rejects a record: %s"
                .formatted(changes.table(), prepared.result().rejections().getFirst().reason()),
            "The Stream retries from its last commit. Correct the table, or set the Stream's"
                + " maxRejectedPercent above 0 to skip such records.");
      }
      beforeCommit.accept(prepared.result());
      return new ChangeCommit(scope, store, changes, prepared, now).commit()
          ? Optional.of(prepared.result())
          : Optional.empty();
    }
  }

  private PreparedChanges prepare(
      WriteScope scope, ChangeSet changes, boolean rejectsViolations, ReadBudget budget, long now)
      throws InterruptedException {
    Table table = scope.table();
    TableLayout layout = TableLayout.of(table);
    NestedField version =
        StreamOptions.versionColumn(table.schema(), table.properties()).orElse(null);
    // DuckDB releases the last Arrow buffers when the connection closes.
    try (BufferAllocator allocator = new RootAllocator()) {
      ChangePreparer preparer =
          new ChangePreparer(new SegmentStore(store), sessions, allocator, budget);
      return scope.sql(
          connection ->
              preparer.prepare(
                  new ApplyScope(scope, connection, layout, version, now),
                  changes.segments(),
                  rejectsViolations));
    }
  }
}
