package dev.weir.engine.write.file;

import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.source.ChangedRows;
import dev.weir.engine.write.source.HiddenValues;
import dev.weir.engine.write.source.WriteSource;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.staging.WriteEnginePool;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.engine.write.table.TableLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;

/** Writes rows to local data files, and makes the checks that need no stored rows. Thread-safe. */
public record RowStager(TableWriter writer) {
  /** Supplies the values that a source omits and that no default gives. */
  @FunctionalInterface
  interface Completion {
    Completion NONE = (query, _, _) -> query;

    /** Returns a query for the complete rows of {@code query}, on the same connection. */
    String complete(String query, CancellableSqlRunner run, DuckDBConnection connection)
        throws SQLException, InterruptedException;
  }

  /** Writes the rows to staged files and checks them for NOT NULL violations and duplicate keys. */
  public List<WrittenFile> write(
      WriteSource source,
      TableLayout layout,
      StagedWork work,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    return write(source, layout, Completion.NONE, work, context, progress);
  }

  /** Like the other overload, and completes the rows before it checks them. */
  List<WrittenFile> write(
      WriteSource source,
      TableLayout layout,
      Completion completion,
      StagedWork work,
      QueryContext context,
      Progress progress)
      throws InterruptedException {
    CancellableSqlRunner run = new CancellableSqlRunner(context, progress);
    List<WrittenFile> files;
    try {
      String rows = completion.complete(source.query(layout), run, source.connection());
      if (source.receiver() != ChangedRows.NONE) {
        // Data files are sorted, but RETURNING retains the order of the statement's rows.
        Path staged = run.stage(source.connection(), rows, work);
        source.receiver().accept(staged);
        rows = "FROM " + StoredFiles.writtenRelation(List.of(staged));
      }
      files = DataFileWriter.write(run, source.connection(), rows, layout, work.newPath("files"));
      source.checkLoss(layout, context);
    } catch (SQLException failure) {
      throw source.explain(run, layout, failure);
    }
    Optional<Types.NestedField> nulls = KeyCheck.columnWithNulls(files, layout);
    if (nulls.isPresent()) {
      Types.NestedField field = nulls.get();
      // Only some of the rows lack a retained value.
      boolean retains =
          completion instanceof RetainedColumns retained
              && retained.omitted().contains(field.name());
      long row = retains ? 0 : source.firstNull(run, layout, field.name());
      throw KeyCheck.nullValue(field, layout.isKey(field), row);
    }
    if (!layout.keyColumns().isEmpty() && !source.keyIsUnique()) {
      requireUnique(run, files, layout);
    }
    return split(run, files, layout, work);
  }

  /** Splits files by partition. */
  public List<WrittenFile> split(
      CancellableSqlRunner run, List<WrittenFile> files, TableLayout layout, StagedWork work)
      throws InterruptedException {
    if (layout.partitioning().isUnpartitioned()) {
      return files;
    }
    try (WriteEnginePool.Lease lease = writer.engine().lease()) {
      return PartitionSplitter.split(
          run, lease.connection(), files, layout, work.newPath("partitions"));
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, writer.config().stagingFolder());
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  /** Checks that sorted files, not yet split by partition, have no key twice. */
  public void requireUnique(CancellableSqlRunner run, List<WrittenFile> files, TableLayout layout)
      throws InterruptedException {
    if (TableWriter.rowsOf(files) < 2) {
      return;
    }
    try (WriteEnginePool.Lease lease = writer.engine().lease()) {
      DuckDBConnection connection = lease.connection();
      KeyCheck.duplicateWithin(run, connection, files, layout.keyColumns())
          .ifPresent(
              key -> {
                throw KeyCheck.duplicate(key, false);
              });
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, writer.config().stagingFolder());
    }
  }

  /** Checks the rows against the caller's row filter. */
  public void requireVisible(
      RowPolicyCheck check, List<WrittenFile> files, TableLayout layout, QueryContext context)
      throws InterruptedException {
    if (check.filter().isEmpty() && check.subqueries() == null) {
      return;
    }
    List<String> named =
        layout.keyColumns().isEmpty()
            ? List.of(layout.schema().columns().getFirst().name())
            : layout.keyColumns();
    CancellableSqlRunner run = new CancellableSqlRunner(context, (rows, bytes, percent) -> {});
    if (check.subqueries() != null) {
      check.requireWithSubqueries(run, context, files, layout, named);
      return;
    }
    try (WriteEnginePool.Lease lease = writer.engine().lease()) {
      check.require(run, lease.connection(), check.filter(), files, layout, named);
    } catch (SQLException failure) {
      throw HiddenValues.mayBeQuotedBy(failure)
          ? HiddenValues.translate(failure)
          : SqlFailures.of(failure, writer.config().stagingFolder());
    }
  }
}
