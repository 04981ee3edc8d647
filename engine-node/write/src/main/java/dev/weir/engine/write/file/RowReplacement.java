package dev.weir.engine.write.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.source.WriteSource;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.RowConflictException;
import dev.weir.engine.write.table.TableLayout;
import java.util.List;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.jspecify.annotations.Nullable;

/** Writes rows that replace existing rows with the same primary key. Thread-safe. */
public final class RowReplacement {
  private final TableWriter writer;

  public RowReplacement(TableWriter writer) {
    this.writer = writer;
  }

  /**
   * Writes the rows of {@code source}, replacing rows with the same key. A replaced row retains its
   * values in the columns that the source omits.
   *
   * @param record the load's ID; nothing is written if that load was committed concurrently
   * @return the result, with the number of rows written
   * @throws RowConflictException if the rows depend on stored rows that have changed meanwhile;
   *     nothing was written
   */
  public WriteResult replace(
      Table table, WriteSource source, LoadRecord record, QueryContext context, Progress progress)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table);
    List<String> omitted =
        source.omittedColumns(layout).stream()
            .filter(column -> !layout.keyColumns().contains(column))
            .toList();
    try {
      return replace(
          table,
          table.currentSnapshot(),
          source,
          record,
          omitted,
          omitted.isEmpty() ? PendingRows.OnNewKey.REPLACE : PendingRows.OnNewKey.CONFLICT,
          context,
          progress);
    } catch (RuntimeException failure) {
      throw failure instanceof RowConflictException && !omitted.isEmpty()
          ? failure
          : CommitFailures.ofWrite(failure, table, source.isolation());
    }
  }

  /**
   * Like {@link #replace}, for rows that were computed from the table at {@code base}.
   *
   * @throws RowConflictException if a row with one of the keys has changed since; nothing was
   *     written
   */
  public WriteResult replaceIfUnchanged(
      Table table,
      @Nullable Snapshot base,
      WriteSource source,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    return replace(
        table,
        base,
        source,
        LoadRecord.NONE,
        List.of(),
        PendingRows.OnNewKey.CONFLICT,
        context,
        progress);
  }

  private WriteResult replace(
      Table table,
      @Nullable Snapshot base,
      WriteSource source,
      LoadRecord record,
      List<String> retained,
      PendingRows.OnNewKey onNewKey,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table);
    requireKey(layout);
    try (StagedWork work = writer.begin(context)) {
      WriteScope scope = new WriteScope(writer, table, context, work);
      RowStager.Completion completion =
          retained.isEmpty()
              ? RowStager.Completion.NONE
              : new RetainedColumns(scope, layout, base, retained);
      List<WrittenFile> files =
          writer.stager().write(source, layout, completion, work, context, progress);
      String keys = TableWriter.retainKeys(files, layout, work);
      if (keys == null) {
        record.commitWithoutRows(table, context.queryId());
        return WriteResult.EMPTY;
      }
      Expression range = KeyRange.ofKeys(files, layout);
      TableVersion version = scope.version(base, range);
      RowPositions replaced = new RowLocator(scope, layout).find(version.all(), keys);
      long rows = TableWriter.rowsOf(files);
      return new RowCommit(
                  scope,
                  new PendingRows(layout, range, version, replaced, keys, onNewKey),
                  source.isolation())
              .commit(files, rows, record)
          ? WriteResult.of(rows, files)
          : WriteResult.EMPTY;
    }
  }

  public static void requireKey(TableLayout layout) {
    if (layout.keyColumns().isEmpty()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "cannot replace rows: the table has no primary key",
          "Add one with ALTER TABLE … ADD PRIMARY KEY (…).");
    }
  }
}
