package dev.weir.engine.write.file;

import dev.weir.engine.execution.scan.PrintedValue;
import dev.weir.engine.write.table.NestedFieldPaths;
import dev.weir.types.SqlType;
import dev.weir.types.SqlType.Family;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Parses the statistics that {@code COPY … RETURN_STATS} returns for one file. DuckDB collects them
 * while writing, so no second pass is needed, except for strings that exceed its length limit for
 * bounds; {@link #missing} lists those fields.
 */
final class FileStatistics {

  private FileStatistics() {}

  /**
   * The statistics of one file.
   *
   * @param fields the statistics by field ID
   * @param missing the paths of fields for which the writer has no exact bounds
   */
  record Statistics(
      String file,
      long rows,
      long bytes,
      Map<Integer, FieldStatistics> fields,
      List<String> missing) {}

  static Statistics read(ResultSet row, Schema schema) throws SQLException {
    Map<?, ?> columns = (Map<?, ?>) row.getObject("column_statistics");
    Map<Integer, FieldStatistics> fields = new HashMap<>();
    List<String> missing = new ArrayList<>();
    NestedFieldPaths.leaves(schema)
        .forEach(
            (path, leaf) -> {
              Map<?, ?> column = (Map<?, ?>) columns.get(path);
              if (column != null) {
                FieldStatistics field = field(column, leaf);
                fields.put(leaf.field().fieldId(), field);
                if (leaf.bounded() && isMissing(column, leaf, field)) {
                  missing.add(path);
                }
              }
            });
    return new Statistics(
        row.getString("filename"),
        row.getLong("count"),
        row.getLong("file_size_bytes"),
        fields,
        missing);
  }

  private static FieldStatistics field(Map<?, ?> column, NestedFieldPaths.Leaf leaf) {
    FieldStatistics counts =
        new FieldStatistics(
            number(column, "column_size_bytes"),
            number(column, "num_values"),
            number(column, "null_count"),
            number(column, "nan_count"),
            null,
            null);
    Object lower = column.get("min");
    Object upper = column.get("max");
    return leaf.bounded() && lower != null && upper != null
        ? counts.withBounds(
            lowerZero(PrintedValue.of(leaf.field().type(), lower.toString())),
            upperZero(PrintedValue.of(leaf.field().type(), upper.toString())))
        : counts;
  }

  private static boolean isMissing(
      Map<?, ?> column, NestedFieldPaths.Leaf leaf, FieldStatistics field) {
    SqlType type = SqlType.of(leaf.field().type());
    boolean text = type == SqlType.VARCHAR || type.family() == Family.BINARY;
    boolean exact =
        "true".equals(String.valueOf(column.get("min_is_exact")))
            && "true".equals(String.valueOf(column.get("max_is_exact")));
    return text && field.values() > field.nulls() && !exact;
  }

  private static long number(Map<?, ?> column, String key) {
    Object value = column.get(key);
    return value == null ? 0 : Long.parseLong(value.toString());
  }

  // SQL treats -0.0 and 0.0 as equal, but Iceberg orders -0.0 first, so the bounds must include
  // both.
  private static Object lowerZero(Object value) {
    return switch (value) {
      case Double number when number == 0.0 -> -0.0d;
      case Float number when number == 0.0f -> -0.0f;
      default -> value;
    };
  }

  private static Object upperZero(Object value) {
    return switch (value) {
      case Double number when number == 0.0 -> 0.0d;
      case Float number when number == 0.0f -> 0.0f;
      default -> value;
    };
  }

  static @Nullable Object nullable(@Nullable String text, NestedFieldPaths.Leaf leaf) {
    return text == null ? null : PrintedValue.of(leaf.field().type(), text);
  }
}
