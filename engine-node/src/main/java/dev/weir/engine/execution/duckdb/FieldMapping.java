package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.parse.SqlTypeNames;
import dev.weir.sql.SqlText;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HexFormat;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.transforms.Transforms;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/** Writes which columns to read of Parquet files, by Iceberg's field ids. Pure. */
public final class FieldMapping {
  private FieldMapping() {}

  /**
   * A value for {@code schema} of {@code read_parquet}. Whatever a file lacks has its initial
   * default, or is null.
   *
   * @param names of the columns in the result
   */
  public static String of(Collection<NestedField> columns, Function<NestedField, String> names) {
    return of(columns, names, FieldMapping::stored);
  }

  /** As files have it: {@link FileRows} cuts nanoseconds, which the engine would round. */
  private static String stored(NestedField column) {
    return column.type() instanceof Types.TimestampNanoType nanos
        ? nanos.shouldAdjustToUTC() ? "TIMESTAMPTZ_NS" : "TIMESTAMP_NS"
        : SqlTypeNames.of(column.type());
  }

  private static String of(
      Collection<NestedField> columns,
      Function<NestedField, String> names,
      Function<NestedField, String> types) {
    return columns.stream()
        .map(
            field ->
                field.fieldId()
                    + ": {name: "
                    + SqlText.string(names.apply(field))
                    + ", type: "
                    + SqlText.string(types.apply(field))
                    + ", default_value: "
                    + initialDefault(field)
                    + (field.type().isNestedType()
                        ? ", children: "
                            + of(
                                field.type().asNestedType().fields(),
                                NestedField::name,
                                inner -> SqlTypeNames.of(inner.type()))
                        : "")
                    + "}")
        .collect(Collectors.joining(", ", "MAP {", "}"));
  }

  /** What rows have that are older than the field, as a text that the SQL engine casts. */
  static String initialDefault(NestedField field) {
    return literal(field.type(), field.initialDefault());
  }

  /** What new rows have that say nothing of the field, as a text that the SQL engine casts. */
  public static String writeDefault(NestedField field) {
    return literal(field.type(), field.writeDefault());
  }

  private static String literal(Type type, @Nullable Object value) {
    return value == null ? "NULL" : SqlText.string(text(type, value));
  }

  /** A value of Iceberg as the SQL engine reads it. */
  static String text(Type type, Object value) {
    return value instanceof ByteBuffer bytes
        ? "\\x" + HexFormat.ofDelimiter("\\x").withUpperCase().formatHex(bytes(bytes))
        : Transforms.identity().toHumanString(type, value);
  }

  private static byte[] bytes(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return bytes;
  }
}
