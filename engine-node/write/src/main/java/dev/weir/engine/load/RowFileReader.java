package dev.weir.engine.load;

import dev.weir.contracts.upload.FileOption;
import dev.weir.contracts.upload.FilePreview.FileNote;
import dev.weir.engine.write.table.SqlFailures;
import dev.weir.formats.RowFile;
import dev.weir.sql.SqlText;
import dev.weir.types.ValueLoss;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;

/**
 * Reads delimited text, workbooks and JSON by first copying them to a canonical CSV file, which
 * DuckDB reads without auto-detection.
 */
final class RowFileReader implements InputFileReader {
  private static final String ROW = "weir_row";
  private static final String LINE = "weir_line";

  /**
   * DuckDB's default limit on the size of a CSV line. A higher limit is set only when needed,
   * because DuckDB's buffers are a multiple of it.
   */
  private static final long LINE_BYTES = 2L << 20;

  private static final long UTF8_BYTES_MAX = 3;

  private final RowFile file;
  private final NestedTypes nested;
  private final Path copy;
  private final RowFile.RejectListener rejects;
  private boolean inferred;

  /** Infers the types of columns that contain JSON arrays and objects. */
  @FunctionalInterface
  interface NestedTypes {
    /**
     * Returns the SQL types of the nested columns, keyed by {@code c0}, {@code c1} and so on after
     * the column index. A column without an entry is read as text.
     */
    Map<String, String> find() throws SQLException, InterruptedException;
  }

  /**
   * @param nested called only if the file has nested columns
   * @param copy the path for the canonical CSV file
   */
  RowFileReader(RowFile file, NestedTypes nested, Path copy, RowFile.RejectListener rejects) {
    this.file = file;
    this.nested = nested;
    this.copy = copy;
    this.rejects = rejects;
  }

  @Override
  public List<Map.Entry<String, String>> columns() throws SQLException, InterruptedException {
    List<Map.Entry<String, String>> columns = new ArrayList<>();
    Map<String, String> found = null;
    for (int i = 0; i < file.names().size(); i++) {
      String name = file.names().get(i);
      String type = file.inferType(i);
      if (file.isNested(i)) {
        found = found == null ? nested.find() : found;
        type = found.getOrDefault("c" + i, type);
      }
      columns.add(Map.entry(name, type));
    }
    return columns;
  }

  @Override
  public RowFile rowFile() {
    return file;
  }

  @Override
  public void markTypesInferred() {
    inferred = true;
  }

  @Override
  public long countRows() {
    return file.copiedRows();
  }

  @Override
  public boolean hasRows() {
    return file.hasRows();
  }

  @Override
  public List<String> sheets() {
    return file.sheets();
  }

  @Override
  public boolean isNamed() {
    return file.isNamed();
  }

  @Override
  public Map<FileOption, String> effectiveOptions() {
    return file.effectiveOptions();
  }

  @Override
  public List<FileNote> notes() {
    return file.notes();
  }

  @Override
  public List<List<@Nullable String>> preview(
      Function<String, @Nullable String> typeOf, int rowsMax) {
    return file.preview(types(typeOf), rowsMax);
  }

  private List<@Nullable String> types(Function<String, @Nullable String> typeOf) {
    List<@Nullable String> types = new ArrayList<>();
    file.names().forEach(name -> types.add(typeOf.apply(name)));
    return types;
  }

  @Override
  public String relation(Function<String, @Nullable String> typeOf) {
    int longest;
    try {
      longest = file.copy(file.formats(types(typeOf), inferred), copy, rejects);
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
    StringBuilder columns = new StringBuilder("{" + ROW + ": 'BIGINT', " + LINE + ": 'BIGINT'");
    for (String name : file.names()) {
      columns.append(", ").append(SqlText.string(name)).append(": 'VARCHAR'");
    }
    return "read_csv("
        + SqlText.string(copy.toString())
        + ", auto_detect = false, header = false, delim = ',', quote = '\"', escape = '\"'"
        + ", new_line = '\\n', compression = 'none', nullstr = '', allow_quoted_nulls = false"
        + ", max_line_size = "
        + Math.max(LINE_BYTES, longest * UTF8_BYTES_MAX)
        + ", columns = "
        + columns
        + "})";
  }

  @Override
  public String value(Map.Entry<String, String> column, Type type) {
    return NestedValueSql.toValue(SqlText.name(column.getKey()), type);
  }

  @Override
  public @Nullable String rawValue(Map.Entry<String, String> column, Type type) {
    return type.isPrimitiveType() ? null : value(column, ValueLoss.withTextLeaves(type));
  }

  @Override
  public String rowNumber() {
    return ROW;
  }

  @Override
  public String lineExpression() {
    return LINE;
  }
}
