package dev.weir.engine.analyzer.metadata;

import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.sql.Identity;
import dev.weir.sql.SqlText;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.Schema;
import org.apache.iceberg.transforms.Transforms;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ByteBuffers;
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

  /**
   * Returns the column's default as SQL for display: Weir's expression, or else the Iceberg default
   * that another engine set. Null if there is neither.
   */
  public @Nullable String describe(Types.NestedField field) {
    String expression = find(field);
    return expression != null || field.writeDefault() == null
        ? expression
        : SqlText.string(text(field.type(), field.writeDefault()));
  }

  /** Formats an Iceberg value as a string that DuckDB can cast. */
  public static String text(Type type, Object value) {
    return value instanceof ByteBuffer bytes
        ? "\\x"
            + HexFormat.ofDelimiter("\\x").withUpperCase().formatHex(ByteBuffers.toByteArray(bytes))
        : Transforms.identity().toHumanString(type, value);
  }

  /** Returns the expression that Weir stored for the column, or null. */
  public @Nullable String find(Types.NestedField field) {
    return expressions.get(field.fieldId());
  }

  /** Returns the definition of an identity column; empty for any other column. */
  public Optional<Identity> findIdentity(Types.NestedField field) {
    return Identity.find(find(field));
  }

  /** Returns whether the column's default calls {@code nextval}. */
  public boolean usesSequence(Types.NestedField field) {
    String expression = find(field);
    return expression != null && SequenceCalls.occurIn(expression);
  }
}
