package dev.weir.engine.load;

import dev.weir.engine.execution.scan.Microseconds;
import dev.weir.engine.write.source.MappedSource;
import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlType;
import dev.weir.types.ValueLoss;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Reads a Parquet file. Nanosecond times are converted to the microsecond types of tables, unless
 * their column is text. The write refuses a value that this changes.
 */
public record ParquetReader(CancellableSqlRunner run, DuckDBConnection connection, Path file)
    implements InputFileReader {
  /**
   * The SQL name under which a row's original values, before truncation to microseconds, are
   * available. It is the scan's alias, or a struct column if any column is truncated.
   */
  private static final String RAW_ROW = "weir_sent";

  /** For each nanosecond type, the target type and the SQL template that truncates it. */
  private static final Map<String, Map.Entry<String, String>> TRUNCATIONS =
      Map.of(
          "TIMESTAMP_NS", Map.entry("TIMESTAMP", Microseconds.TIMESTAMP),
          "TIMESTAMPTZ_NS", Map.entry("TIMESTAMP WITH TIME ZONE", Microseconds.TIMESTAMPTZ),
          "TIME_NS", Map.entry("TIME", "CAST(left(CAST(%1$s AS VARCHAR), 15) AS TIME)"));

  @Override
  public List<Map.Entry<String, String>> columns() throws SQLException, InterruptedException {
    return storedColumns().stream()
        .map(
            column ->
                TRUNCATIONS.containsKey(column.getValue())
                    ? Map.entry(column.getKey(), TRUNCATIONS.get(column.getValue()).getKey())
                    : column)
        .toList();
  }

  @Override
  public long countRows() throws SQLException, InterruptedException {
    return run.query(
        connection,
        "SELECT count(*) FROM " + relation(),
        rows -> rows.next() ? rows.getLong(1) : 0);
  }

  /** Returns the column names and types as stored in the file. */
  private List<Map.Entry<String, String>> storedColumns()
      throws SQLException, InterruptedException {
    return MappedSource.describe(run, connection, "SELECT * FROM " + relation());
  }

  private String relation() {
    // DuckDB would expand wildcards in the path, and add columns for its directory names.
    String literal = file.toString().replaceAll("[*?\\[]", "[$0]");
    return "read_parquet(" + SqlText.string(literal) + ", hive_partitioning = false)";
  }

  @Override
  public String relation(Function<String, @Nullable String> typeOf)
      throws SQLException, InterruptedException {
    String truncated =
        storedColumns().stream()
            .filter(column -> TRUNCATIONS.containsKey(column.getValue()))
            .filter(column -> !"VARCHAR".equals(typeOf.apply(column.getKey())))
            .map(
                column -> {
                  String name = SqlText.name(column.getKey());
                  return TRUNCATIONS.get(column.getValue()).getValue().formatted(name)
                      + " AS "
                      + name;
                })
            .collect(Collectors.joining(", "));
    return truncated.isEmpty()
        ? relation() + " AS " + RAW_ROW
        : "(SELECT * REPLACE (%s), file_row_number, %s FROM %s AS %s)"
            .formatted(truncated, RAW_ROW, relation(), RAW_ROW);
  }

  @Override
  public String value(Map.Entry<String, String> column, Type type) {
    String name = SqlText.name(column.getKey());
    return isNestedJson(column, type)
        ? NestedValueSql.toValue("(" + name + " ->> '$')", type)
        : name;
  }

  @Override
  public String rawValue(Map.Entry<String, String> column, Type type) {
    return isNestedJson(column, type)
        ? value(column, ValueLoss.withTextLeaves(type))
        : RAW_ROW + "." + SqlText.name(column.getKey());
  }

  /** As in a JSON file, a nested value is an array, an object or a string that contains it. */
  private static boolean isNestedJson(Map.Entry<String, String> column, Type type) {
    return type.isNestedType() && SqlType.of(column.getValue()) == SqlType.JSON;
  }

  // Uses DuckDB's file_row_number column, which unlike row_number() does not force a
  // single-threaded scan.
  @Override
  public String rowNumber() {
    return "file_row_number";
  }
}
