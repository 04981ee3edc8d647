package dev.weir.engine.load;

import dev.weir.engine.execution.duckdb.Microseconds;
import dev.weir.engine.write.MappedSource;
import dev.weir.engine.write.StatementRun;
import dev.weir.sql.SqlText;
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
 * Reads a Parquet file. Nanosecond times are truncated to the microsecond precision of tables;
 * rounding would move the last nanosecond of a year into the next year.
 */
public record ParquetReader(StatementRun run, DuckDBConnection connection, Path file)
    implements FileReader {
  /**
   * The name of the original row: the scan's alias, or a struct alongside the truncated columns.
   */
  private static final String SENT = "weir_sent";

  /** For each nanosecond type, the target type and the SQL template that truncates it. */
  private static final Map<String, Map.Entry<String, String>> CUT =
      Map.of(
          "TIMESTAMP_NS", Map.entry("TIMESTAMP", Microseconds.TIMESTAMP),
          "TIMESTAMPTZ_NS", Map.entry("TIMESTAMP WITH TIME ZONE", Microseconds.TIMESTAMPTZ),
          "TIME_NS", Map.entry("TIME", "CAST(left(CAST(%1$s AS VARCHAR), 15) AS TIME)"));

  @Override
  public List<Map.Entry<String, String>> columns() throws SQLException, InterruptedException {
    return written().stream()
        .map(
            column ->
                CUT.containsKey(column.getValue())
                    ? Map.entry(column.getKey(), CUT.get(column.getValue()).getKey())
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
  private List<Map.Entry<String, String>> written() throws SQLException, InterruptedException {
    return MappedSource.describe(run, connection, "SELECT * FROM " + relation());
  }

  private String relation() {
    return "read_parquet(" + SqlText.string(file.toString()) + ")";
  }

  @Override
  public String relation(Function<String, @Nullable String> typeOf)
      throws SQLException, InterruptedException {
    String cut =
        written().stream()
            .filter(column -> CUT.containsKey(column.getValue()))
            .map(
                column -> {
                  String name = SqlText.name(column.getKey());
                  return CUT.get(column.getValue()).getValue().formatted(name) + " AS " + name;
                })
            .collect(Collectors.joining(", "));
    return cut.isEmpty()
        ? relation() + " AS " + SENT
        : "(SELECT * REPLACE (%s), file_row_number, %s FROM %s AS %s)"
            .formatted(cut, SENT, relation(), SENT);
  }

  @Override
  public String sent(String column, Type type) {
    return SENT + "." + SqlText.name(column);
  }

  // Every scan thread knows file_row_number, so numbering the rows does not serialize the scan.
  @Override
  public String rowNumber() {
    return "file_row_number";
  }
}
