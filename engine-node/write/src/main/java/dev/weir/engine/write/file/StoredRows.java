package dev.weir.engine.write.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.duckdb.DeleteBitmap;
import dev.weir.engine.execution.duckdb.LiveRowFunction;
import dev.weir.engine.execution.scan.FileRows;
import dev.weir.engine.execution.scan.FileRows.Source;
import dev.weir.engine.session.SessionOpener;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.types.Types;

/** Columns of stored data files that DuckDB can read until this object is closed. */
public final class StoredRows implements AutoCloseable {
  /** The column of {@link #live} with the index of a row's file among the opened files. */
  static final String FILE_NUMBER = "weir_file_number";

  private final ResolvedTable table;
  private final List<Types.NestedField> columns;
  private final List<Source> files;
  private final Runnable release;
  private final Runnable unpin;

  StoredRows(
      ResolvedTable table, List<Types.NestedField> columns, List<Source> files, Runnable release) {
    this.table = table;
    this.columns = columns;
    this.files = files;
    this.release = release;
    this.unpin =
        DeleteBitmap.pin(files.stream().map(Source::deleted).filter(Objects::nonNull).toList());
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
    return withDeletedRows(false);
  }

  /**
   * @param unmapped whether the files are known to have the table's column names and types
   */
  String withDeletedRows(boolean unmapped) {
    for (Types.NestedField column : columns) {
      if (Stream.of(FileRows.FILE, FileRows.POSITION).anyMatch(column.name()::equalsIgnoreCase)) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "cannot change existing rows: the column name " + column.name() + " is reserved",
            "Rename the column with ALTER TABLE … RENAME COLUMN.");
      }
    }
    return new FileRows(table, columns, true, some -> unmapped)
        .of(
            files.stream()
                .map(file -> new Source(file.file(), file.paths(), file.names(), null))
                .toList());
  }

  /**
   * Returns a relation with the rows of {@code query} that are not deleted, and the additional
   * columns {@link RowPositions#LOCATION} and {@link #FILE_NUMBER}.
   *
   * @param query selects at least the file and position from {@link #withDeletedRows}
   */
  String live(String query) {
    String locations =
        IntStream.range(0, files.size())
            .mapToObj(
                i ->
                    "(%s, %s, %s)"
                        .formatted(
                            SqlText.string(files.get(i).paths().getFirst()),
                            SqlText.string(files.get(i).file().location()),
                            i))
            .collect(Collectors.joining(", "));
    String located =
        "SELECT * FROM (%s) AS weir_found JOIN (VALUES %s) AS weir_files(%s, %s, %s) USING (%s)"
            .formatted(
                query, locations, FileRows.FILE, RowPositions.LOCATION, FILE_NUMBER, FileRows.FILE);
    if (files.stream().allMatch(file -> file.deleted() == null)) {
      return "(" + located + ")";
    }
    String handle = files.stream().map(Source::bitmapHandle).toList() + "[" + FILE_NUMBER + " + 1]";
    return "(%s WHERE %s)".formatted(located, LiveRowFunction.call(handle, FileRows.POSITION));
  }

  /** Returns whether every file has the table's column names and types. */
  boolean matchesSchema(SessionOpener sessions) {
    return sessions.matchSchema(
        table, files.stream().map(file -> file.paths().getFirst()).toList());
  }

  @Override
  public void close() {
    release.run();
    unpin.run();
  }
}
