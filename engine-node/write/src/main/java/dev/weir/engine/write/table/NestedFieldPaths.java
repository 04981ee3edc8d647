package dev.weir.engine.write.table;

import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/** Maps the fields of an Iceberg schema to the paths that DuckDB's Parquet writer uses. */
public final class NestedFieldPaths {

  private NestedFieldPaths() {}

  /**
   * A primitive field, which has its own column chunk.
   *
   * @param field the schema field
   * @param bounded whether its bounds can be used to filter rows; false inside lists and maps
   */
  public record Leaf(Types.NestedField field, boolean bounded) {}

  /** Returns the leaves by their path in RETURN_STATS, such as {@code "a"."b"}. */
  public static Map<String, Leaf> leaves(Schema schema) {
    Map<String, Leaf> leaves = new LinkedHashMap<>();
    for (Types.NestedField field : schema.columns()) {
      addLeaves(field, SqlText.name(field.name()), true, leaves);
    }
    return leaves;
  }

  private static void addLeaves(
      Types.NestedField field, String path, boolean bounded, Map<String, Leaf> leaves) {
    if (field.type().isPrimitiveType()) {
      leaves.put(path, new Leaf(field, bounded));
      return;
    }
    boolean inStruct = bounded && field.type().isStructType();
    for (Types.NestedField child : field.type().asNestedType().fields()) {
      addLeaves(child, path + "." + SqlText.name(child.name()), inStruct, leaves);
    }
  }

  /** Returns the FIELD_IDS option, which gives every field in the file its Iceberg field ID. */
  public static String fieldIds(Schema schema) {
    List<String> entries = schema.columns().stream().map(NestedFieldPaths::fieldId).toList();
    return "{" + String.join(", ", entries) + "}";
  }

  private static String fieldId(Types.NestedField field) {
    Type type = field.type();
    if (type.isPrimitiveType()) {
      return SqlText.name(field.name()) + ": " + field.fieldId();
    }
    List<String> entries = new ArrayList<>();
    entries.add("__duckdb_field_id: " + field.fieldId());
    for (Types.NestedField child : type.asNestedType().fields()) {
      entries.add(fieldId(child));
    }
    return SqlText.name(field.name()) + ": {" + String.join(", ", entries) + "}";
  }
}
