package dev.weir.engine.write.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.commit.LoadRecord;
import dev.weir.engine.write.table.CommitFailures;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.stream.Collectors;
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
   * Writes the rows of {@code source}, replacing rows with the same key.
   *
   * @param record the load's ID; nothing is written if that load was committed concurrently
   * @return the result, with the number of rows written
   */
  public WriteResult replace(
      Table table, WriteSource source, LoadRecord record, QueryContext context, Progress progress)
      throws InterruptedException {
    List<String> omitted = source.omittedColumns(TableLayout.of(table));
    if (!omitted.isEmpty()) {
      progress.warn(
          "Rows are replaced as a whole, so a replaced row loses its values in the columns that were not given: "
              + omitted.stream().map(SqlText::readable).collect(Collectors.joining(", "))
              + ". To keep them, use INSERT … ON CONFLICT DO UPDATE SET column = excluded.column.");
    }
    try {
      return replace(
          table,
          table.currentSnapshot(),
          source,
          record,
          PendingRows.OnNewKey.REPLACE,
          context,
          progress);
    } catch (RuntimeException failure) {
      throw CommitFailures.ofWrite(failure, table, source.isolation());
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
        table, base, source, LoadRecord.NONE, PendingRows.OnNewKey.CONFLICT, context, progress);
  }

  private WriteResult replace(
      Table table,
      @Nullable Snapshot base,
      WriteSource source,
      LoadRecord record,
      PendingRows.OnNewKey onNewKey,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table);
    requireKey(layout);
    try (StagedWork work = writer.begin(context)) {
      List<WrittenFile> files = writer.stager().write(source, layout, work, context, progress);
      String keys = TableWriter.retainKeys(files, layout, work);
      if (keys == null) {
        record.commitWithoutRows(table, context.queryId());
        return WriteResult.EMPTY;
      }
      WriteScope scope = new WriteScope(writer, table, context, work);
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
