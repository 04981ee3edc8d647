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
 * Reads a Parquet file. Times are cut to microseconds, which tables have: rounded, the last
 * nanosecond of a year would be in the next one.
 */
public record ParquetReader(StatementRun run, DuckDBConnection connection, Path file)
    implements FileReader {
  /** The row as the file has it: the alias of the scan, or a struct next to the cut columns. */
  private static final String SENT = "weir_sent";

  /** Types with nanoseconds: what they become, and how. */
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

  /** Names and types as the file has them. */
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

  // The row's place in the file is known to every thread: numbering does not serialise the scan.
  @Override
  public String rowNumber() {
    return "file_row_number";
  }
}
