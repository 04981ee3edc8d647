package dev.weir.engine.write.file;

import dev.weir.engine.execution.scan.DeletedRows;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.engine.write.staging.StagedWork;
import dev.weir.engine.write.staging.WriteEnginePool;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * The table, staging directory and DuckDB access of one write. Each step leases an engine and the
 * data files only while it runs, so a write that waits for its turn to commit holds neither.
 */
public record WriteScope(
    TableWriter writer,
    Table table,
    QueryContext context,
    StagedWork work,
    CancellableSqlRunner run) {
  /** Creates a scope whose steps report no progress. */
  public WriteScope(TableWriter writer, Table table, QueryContext context, StagedWork work) {
    this(
        writer,
        table,
        context,
        work,
        new CancellableSqlRunner(context, (rows, bytes, percent) -> {}));
  }

  /** Work on a {@link WriteEnginePool} connection. */
  @FunctionalInterface
  public interface Step<T> {
    T run(DuckDBConnection connection) throws SQLException, IOException, InterruptedException;
  }

  /** Work that reads stored data files. */
  @FunctionalInterface
  public interface Reading<T> {
    T run(DuckDBConnection connection, StoredRows rows)
        throws SQLException, IOException, InterruptedException;
  }

  /** Returns the data files of a snapshot that may contain rows in {@code range}. */
  public TableVersion version(@Nullable Snapshot snapshot, Expression range) {
    return writer.stored().version(table, snapshot, range);
  }

  /** Runs a step and translates its failures. */
  public <T> T sql(Step<T> step) throws InterruptedException {
    try (WriteEnginePool.Lease lease = writer.engine().lease()) {
      return step.run(lease.connection());
    } catch (SQLException failure) {
      throw SqlFailures.of(failure, writer.config().stagingFolder());
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  /**
   * Runs a step over some columns of data files.
   *
   * @param files at least one file
   */
  public <T> T read(List<LiveFile> files, List<Types.NestedField> columns, Reading<T> reading)
      throws InterruptedException {
    try (StoredRows rows = open(files, columns)) {
      return sql(connection -> reading.run(connection, rows));
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }

  /**
   * Makes some columns of data files readable on any connection. The caller must close the result.
   *
   * @param files at least one file
   */
  public StoredRows open(List<LiveFile> files, List<Types.NestedField> columns) throws IOException {
    return writer.stored().open(this, files, columns);
  }

  /** Writes the result of a query to a temporary Parquet file. */
  public Path stage(DuckDBConnection connection, String query)
      throws SQLException, InterruptedException {
    return run.stage(connection, query, work);
  }

  /** Returns a query for the positions of a file's deleted rows, in one column. */
  public String deletedPositions(LiveFile file) {
    return file.deletes().isEmpty()
        ? "SELECT 0::BIGINT WHERE false"
        : "SELECT %s FROM read_parquet(%s)"
            .formatted(
                DeletedRows.ROW, SqlText.string(writer.stored().deletedRows(table, file, work)));
  }
}
