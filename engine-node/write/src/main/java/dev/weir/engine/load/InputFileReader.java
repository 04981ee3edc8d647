package dev.weir.engine.load;

import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.formats.RowFile;
import dev.weir.sql.SqlText;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;

/** Exposes an input file as a DuckDB relation. The implementation depends on the file format. */
interface InputFileReader {

  /**
   * Returns the format options in effect: those that the user specified and those detected from the
   * file.
   */
  default Map<FileOption, String> effectiveOptions() {
    return Map.of();
  }

  /**
   * Returns warnings for the user. The list is complete only after {@link #relation} has been
   * called.
   */
  default List<FileNote> notes() {
    return List.of();
  }

  /** Returns whether the file has a row from which column types can be inferred. */
  default boolean hasRows() {
    return true;
  }

  /** Returns the parsed rows, or null if DuckDB reads the file directly. */
  default @Nullable RowFile rowFile() {
    return null;
  }

  /**
   * Records that the column types passed to {@link #relation} were inferred from the files being
   * loaded, rather than taken from an existing table.
   */
  default void markTypesInferred() {}

  /** Returns the number of rows in the relation. */
  long countRows() throws SQLException, InterruptedException;

  /** Returns the sheet names of a workbook; empty for other formats. */
  default List<String> sheets() {
    return List.of();
  }

  /** Returns whether the file has column names. */
  default boolean isNamed() {
    return true;
  }

  /**
   * Returns the name and type of each column in the file, in order. A text column is VARCHAR unless
   * a target table gives it another type.
   */
  List<Map.Entry<String, String>> columns() throws SQLException, InterruptedException;

  /**
   * Returns the relation as SQL for a FROM clause.
   *
   * @param typeOf returns the type to read the named file column as, or null for the column's own
   *     type
   */
  String relation(Function<String, @Nullable String> typeOf)
      throws SQLException, InterruptedException;

  /**
   * Returns the first rows as strings, as they would be loaded, or null if the caller should query
   * the relation instead.
   *
   * @param typeOf see {@link #relation}
   */
  default @Nullable List<List<@Nullable String>> preview(
      Function<String, @Nullable String> typeOf, int rowsMax) {
    return null;
  }

  /**
   * Returns a SQL expression for a row's line number, or null if the format has no lines and rows
   * are counted instead.
   */
  default @Nullable String lineExpression() {
    return null;
  }

  /** Returns a SQL expression that reads a file column for a table column of {@code type}. */
  default String value(Map.Entry<String, String> column, Type type) {
    return SqlText.name(column.getKey());
  }

  /**
   * Returns a SQL expression for a column's value before any conversion, or null if the reader
   * reports precision loss itself.
   */
  @Nullable String rawValue(Map.Entry<String, String> column, Type type);

  /** Returns a SQL expression that numbers the rows from 0. */
  default String rowNumber() {
    return "row_number() OVER () - 1";
  }
}
