package dev.weir.engine.write;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.KeyedRewrite.Keys;
import dev.weir.engine.write.KeyedRewrite.Outcome;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.OverwriteFiles;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.Table;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.DataFileSet;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** Writes rows that replace existing rows with the same primary key. Thread-safe. */
public final class RowReplacement {
  private final TableWriter writer;
  private final KeyedRewrite rewrite;

  public RowReplacement(TableWriter writer) {
    this.writer = writer;
    this.rewrite = new KeyedRewrite(writer.stored());
  }

  KeyedRewrite rewrite() {
    return rewrite;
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
    return replace(table, source, record, false, context, progress);
  }

  /**
   * Like {@link #replace}, for rows computed from the table's current state: commits only if the
   * table has not changed since.
   *
   * @throws CommitFailedException if it has changed; nothing was written
   */
  WriteResult replaceIfUnchanged(
      Table table, WriteSource source, QueryContext context, Progress progress)
      throws InterruptedException {
    return replace(table, source, LoadRecord.NONE, true, context, progress);
  }

  private WriteResult replace(
      Table table,
      WriteSource source,
      LoadRecord record,
      boolean unchanged,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    TableLayout layout = TableLayout.of(table);
    requireKey(layout);
    try (StagedWork work = writer.begin(context)) {
      List<WrittenFile> files = writer.write(source, layout, work, context, progress);
      if (files.isEmpty()) {
        record.commitWithoutRows(table, context.queryId());
        return WriteResult.EMPTY;
      }
      List<Types.NestedField> key = layout.keyColumns().stream().map(layout::column).toList();
      Expression range = KeyRange.of(files, key);
      List<DataFile> added = writer.publisher().publish(table, files, context.queryId(), work);
      try {
        if (!commit(table, layout, added, range, record, unchanged, context, work)) {
          writer.publisher().withdraw(added);
          return WriteResult.EMPTY;
        }
      } catch (CommitStateUnknownException unknown) {
        throw unknown;
      } catch (RuntimeException | SQLException | IOException | InterruptedException failure) {
        writer.withdraw(added, failure);
        throw failure;
      }
      return WriteResult.of(TableWriter.rowsOf(files), files);
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, writer.config().stagingFolder());
    } catch (RuntimeException failure) {
      if (unchanged && CommitFailures.isConflict(failure)) {
        throw failure;
      }
      throw CommitFailures.of(failure, "commit to " + table.name());
    }
  }

  static void requireKey(TableLayout layout) {
    if (layout.keyColumns().isEmpty()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "cannot replace rows: the table was created by another engine and has no "
              + "primary key",
          "Copy it to a table with a key: CREATE TABLE … PRIMARY KEY (…) AS SELECT * " + "FROM ….");
    }
  }

  /**
   * Commits, retrying on conflicts. Returns false, having written nothing, if the load was already
   * committed.
   */
  private boolean commit(
      Table table,
      TableLayout layout,
      List<DataFile> added,
      Expression range,
      LoadRecord record,
      boolean unchanged,
      QueryContext context,
      StagedWork work)
      throws SQLException, IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      Snapshot base = table.currentSnapshot();
      Outcome outcome =
          base == null ? Outcome.EMPTY : outcome(table, base, layout, added, range, context, work);
      try {
        Expression conflicts = unchanged ? Expressions.alwaysTrue() : range;
        commitOnce(table, base, outcome, added, conflicts, record, context, work);
        return true;
      } catch (RuntimeException failure) {
        if (unchanged
            || !CommitFailures.isConflict(failure)
            || attempt >= writer.config().commitAttemptsMax()) {
          throw failure;
        }
        table.refresh();
        if (record.isCommitted(table)) {
          return false;
        }
      }
    }
  }

  private Outcome outcome(
      Table table,
      Snapshot base,
      TableLayout layout,
      List<DataFile> added,
      Expression range,
      QueryContext context,
      StagedWork work)
      throws SQLException, IOException, InterruptedException {
    try (WriteEnginePool.Lease lease = writer.engine().lease()) {
      DuckDBConnection connection = lease.connection();
      List<Path> paths = new ArrayList<>();
      for (DataFile file : added) {
        paths.add(writer.stored().localPath(file.location(), work));
      }
      String keys =
          "(SELECT "
              + KeyedRewrite.renamedKeys(layout.keyColumns())
              + " FROM "
              + StoredFiles.writtenRelation(paths)
              + ")";
      CancellableSqlRunner run = new CancellableSqlRunner(context, (rows, bytes, percent) -> {});
      return rewrite.rewrite(
          run, connection, table, base.snapshotId(), layout, new Keys(keys, range, null), work);
    }
  }

  /**
   * Commits an overwrite. On failure, the rewritten files are deleted.
   *
   * @param conflicts the commit fails if rows matching this filter were added since {@code base}
   */
  void commitOnce(
      Table table,
      @Nullable Snapshot base,
      Outcome outcome,
      List<DataFile> added,
      Expression conflicts,
      LoadRecord record,
      QueryContext context,
      StagedWork work)
      throws IOException {
    List<DataFile> rewritten =
        writer.publisher().publish(table, outcome.written(), context.queryId(), work);
    long rows =
        added.isEmpty() ? outcome.rows() : added.stream().mapToLong(DataFile::recordCount).sum();
    Consumer<OverwriteFiles> changes =
        overwrite -> {
          WriteId.of(context).recordIn(overwrite, rows);
          overwrite.deleteFiles(DataFileSet.of(outcome.removed()), outcome.deletes());
          rewritten.forEach(overwrite::addFile);
          added.forEach(overwrite::addFile);
          overwrite.conflictDetectionFilter(conflicts).validateNoConflictingData();
          if (base != null) {
            overwrite.validateFromSnapshot(base.snapshotId()).validateNoConflictingDeletes();
            if (!outcome.removed().isEmpty()) {
              overwrite.validateWith(ancestors -> hasNoEqualityDeletesSince(base, ancestors));
            }
          }
        };
    writer.commitOrWithdraw(
        rewritten, work, () -> record.commit(table, context.queryId(), changes));
  }

  /**
   * Returns whether no equality delete was committed after {@code base}. Iceberg's own validation
   * detects only deletes whose bounds match the conflict filter. Without this check, rewriting a
   * file could bring back another row of that file that was deleted concurrently.
   *
   * @param ancestors the ancestors of the commit, newest first
   */
  private static boolean hasNoEqualityDeletesSince(Snapshot base, Iterable<Snapshot> ancestors) {
    return StreamSupport.stream(ancestors.spliterator(), false)
        .takeWhile(snapshot -> snapshot.snapshotId() != base.snapshotId())
        .noneMatch(
            snapshot -> snapshot.summary().containsKey(SnapshotSummary.ADD_EQ_DELETE_FILES_PROP));
  }
}
