package dev.weir.engine.analyzer.resolve;

import java.util.HashMap;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * The default expressions of a table's columns. Iceberg's own defaults are constants and need
 * format version 3, so Weir stores the SQL text in table properties. They are keyed by field ID and
 * therefore survive renames. The text is untrusted until it has been validated. Immutable.
 *
 * @param expressions SQL text by field ID
 */
public record ColumnDefaults(Map<Integer, String> expressions) {
  public static final ColumnDefaults NONE = new ColumnDefaults(Map.of());

  /** Prefix of the table properties, which the field ID follows. */
  public static final String PREFIX = "weir.default.";

  /** Reads the defaults of the schema's columns from table properties. */
  public static ColumnDefaults of(Schema schema, Map<String, String> properties) {
    Map<Integer, String> expressions = new HashMap<>();
    for (Types.NestedField field : schema.columns()) {
      String expression = properties.get(property(field));
      if (expression != null) {
        expressions.put(field.fieldId(), expression);
      }
    }
    return new ColumnDefaults(Map.copyOf(expressions));
  }

  /** Returns the name of the table property that stores a column's default. */
  public static String property(Types.NestedField field) {
    return PREFIX + field.fieldId();
  }

  /** Returns the expression that Weir stored for the column, or null. */
  public @Nullable String find(Types.NestedField field) {
    return expressions.get(field.fieldId());
  }
}
