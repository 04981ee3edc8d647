package dev.weir.engine.write;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DeletedRows;
import dev.weir.engine.execution.duckdb.FileRows;
import dev.weir.engine.execution.duckdb.FileRows.Source;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.types.Types;

/** Columns of stored data files that DuckDB can read until this object is closed. */
public final class StoredRows implements AutoCloseable {
  private final ResolvedTable table;
  private final List<Types.NestedField> columns;
  private final List<Source> files;
  private final Runnable release;

  StoredRows(
      ResolvedTable table, List<Types.NestedField> columns, List<Source> files, Runnable release) {
    this.table = table;
    this.columns = columns;
    this.files = files;
    this.release = release;
  }

  /** Returns SQL for a relation with the live rows. */
  public String relation() {
    return new FileRows(table, columns, false, some -> false).of(files);
  }

  /**
   * Returns SQL for a relation with all rows, including deleted ones, and the columns {@link
   * FileRows#FILE} and {@link FileRows#POSITION}. Selecting a few rows and then passing them to
   * {@link #live} is cheaper than checking every row against the deletes.
   */
  String withDeletedRows() {
    for (Types.NestedField column : columns) {
      if (Stream.of(FileRows.FILE, FileRows.POSITION).anyMatch(column.name()::equalsIgnoreCase)) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "cannot change existing rows: the column name " + column.name() + " is reserved",
            "Rename the column with ALTER TABLE … RENAME COLUMN.");
      }
    }
    return new FileRows(table, columns, true, some -> false)
        .of(
            files.stream()
                .map(file -> new Source(file.file(), file.paths(), file.names(), null))
                .toList());
  }

  /**
   * Returns a relation with the rows of {@code query} that are not deleted, and the additional
   * column {@link RowPositions#LOCATION}.
   *
   * @param query selects at least the file and position from {@link #withDeletedRows}
   */
  String live(String query) {
    String locations =
        files.stream()
            .map(
                file ->
                    "(%s, %s)"
                        .formatted(
                            SqlText.string(file.paths().getFirst()),
                            SqlText.string(file.file().location())))
            .collect(Collectors.joining(", "));
    String located =
        "SELECT * FROM (%s) AS weir_found JOIN (VALUES %s) AS weir_files(%s, %s) USING (%s)"
            .formatted(query, locations, FileRows.FILE, RowPositions.LOCATION, FileRows.FILE);
    String deleted =
        files.stream()
            .filter(file -> file.deleted() != null)
            .map(
                file ->
                    "SELECT %s AS %s, %s AS %s FROM read_parquet(%s)"
                        .formatted(
                            SqlText.string(file.paths().getFirst()),
                            FileRows.FILE,
                            DeletedRows.ROW,
                            FileRows.POSITION,
                            SqlText.string(file.deleted())))
            .collect(Collectors.joining(" UNION ALL "));
    return deleted.isEmpty()
        ? "(" + located + ")"
        : "(%s ANTI JOIN (%s) AS weir_deleted USING (%s, %s))"
            .formatted(located, deleted, FileRows.FILE, FileRows.POSITION);
  }

  @Override
  public void close() {
    release.run();
  }
}
