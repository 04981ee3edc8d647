package dev.weir.engine.write.file;

import dev.weir.engine.write.staging.CancellableSqlRunner;
import dev.weir.sql.SqlText;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.duckdb.DuckDBConnection;

/** Finds NOT NULL violations in lists, structs and maps, which have no null counts. Stateless. */
final class NestedNulls {
  private NestedNulls() {}

  /** Returns statistics for the nested columns in which files violate NOT NULL, by field ID. */
  static Map<Integer, FieldStatistics> find(
      CancellableSqlRunner run, DuckDBConnection connection, List<Path> files, Schema schema)
      throws SQLException, InterruptedException {
    Map<Integer, FieldStatistics> found = new HashMap<>();
    for (Types.NestedField column : schema.columns()) {
      String violation =
          column.type().isNestedType() ? violation(SqlText.name(column.name()), column) : "";
      if (!violation.isEmpty()) {
        long rows =
            run.query(
                connection,
                "SELECT count(*) FROM "
                    + StoredFiles.writtenRelation(files)
                    + " WHERE "
                    + violation,
                count -> count.next() ? count.getLong(1) : 0);
        if (rows > 0) {
          found.put(column.fieldId(), new FieldStatistics(0, rows, rows, 0, null, null));
        }
      }
    }
    return found;
  }

  /** Returns whether a column has NOT NULL fields or elements, as other engines can declare. */
  static boolean hasRequiredMembers(Types.NestedField column) {
    return !inMembers("", column.type()).isEmpty();
  }

  /** Returns a predicate for an invalid value; empty if all values are valid. */
  private static String violation(String value, Types.NestedField field) {
    String members = inMembers(value, field.type());
    if (members.isEmpty()) {
      return field.isRequired() ? value + " IS NULL" : "";
    }
    return "CASE WHEN %s IS NULL THEN %s ELSE %s END".formatted(value, field.isRequired(), members);
  }

  private static String inMembers(String value, Type type) {
    if (type.isStructType()) {
      return type.asStructType().fields().stream()
          .map(
              field ->
                  violation(
                      "struct_extract(" + value + ", " + SqlText.string(field.name()) + ")", field))
          .filter(each -> !each.isEmpty())
          .collect(Collectors.joining(" OR "));
    }
    if (!type.isNestedType()) {
      return "";
    }
    Types.NestedField element = type.asNestedType().fields().getLast();
    String item = "weir_item" + element.fieldId();
    String invalid = violation(item, element);
    return invalid.isEmpty()
        ? ""
        : "len(list_filter(%s, lambda %s: %s)) > 0"
            .formatted(type.isMapType() ? "map_values(" + value + ")" : value, item, invalid);
  }
}
