package dev.weir.engine.load;

import dev.weir.contracts.query.FileOption;
import dev.weir.contracts.query.FilePreview.FileNote;
import dev.weir.engine.load.reader.RowFile;
import dev.weir.sql.SqlText;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;

/** A file that is to be loaded, as the SQL engine reads it. One for each format. */
interface FileReader {

  /** Options that were given or found out. */
  default Map<FileOption, String> found() {
    return Map.of();
  }

  /** What the sender should know; complete when the relation was asked for. */
  default List<FileNote> notes() {
    return List.of();
  }

  /** Whether there is a row, from which the types of columns can be found out. */
  default boolean hasRows() {
    return true;
  }

  /** The parsed rows; null if the SQL engine reads the file itself. */
  default @Nullable RowFile rowFile() {
    return null;
  }

  /** Declares that the types given to {@link #relation} were inferred from this load. */
  default void markTypesInferred() {}

  /** The number of rows of the relation. */
  long countRows() throws SQLException, InterruptedException;

  /** Names of the sheets of a workbook. */
  default List<String> sheets() {
    return List.of();
  }

  /** Whether the file names its columns. */
  default boolean isNamed() {
    return true;
  }

  /**
   * Columns of the file: name and type, in order. Text has the type VARCHAR until a table says
   * otherwise.
   */
  List<Map.Entry<String, String>> columns() throws SQLException, InterruptedException;

  /**
   * The relation, text behind FROM.
   *
   * @param typeOf type that the column of that name of the file is read as; null: its own
   */
  String relation(Function<String, @Nullable String> typeOf)
      throws SQLException, InterruptedException;

  /**
   * The first rows as text, as they would be loaded; null: the relation has them.
   *
   * @param typeOf as for {@link #relation}
   */
  default @Nullable List<List<@Nullable String>> preview(
      Function<String, @Nullable String> typeOf, int rowsMax) {
    return null;
  }

  /** An expression for the line that a row is in; null: rows have no lines, and are counted. */
  default @Nullable String place() {
    return null;
  }

  /** The value of a column of the file, as the table's column of {@code type} takes it. */
  default String value(String column, Type type) {
    return SqlText.name(column);
  }

  /** The value of a column before any conversion; null if the reader itself reports any loss. */
  @Nullable String sent(String column, Type type);

  /** An expression that numbers the rows from 0. */
  default String rowNumber() {
    return "row_number() OVER () - 1";
  }
}
