package dev.weir.engine.execution.scan;

import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Generates the {@code read_parquet} option that maps Parquet columns by Iceberg field ID.
 * Stateless.
 */
public final class FieldMapping {
  private FieldMapping() {}

  /**
   * Returns the value of the {@code schema} option of {@code read_parquet}. A column missing from a
   * file gets its initial default, or null.
   *
   * @param names gives each column's name in the result
   */
  public static String of(Collection<NestedField> columns, Function<NestedField, String> names) {
    return of(columns, names, FieldMapping::storedType);
  }

  /**
   * Returns the column's SQL type as stored in data files. Nanosecond timestamps keep their
   * precision here, because DuckDB would round them to microseconds; {@link FileRows} truncates
   * them instead.
   */
  static String storedType(NestedField column) {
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

  /**
   * Returns the field's value for rows written before the field was added, as a literal for DuckDB
   * to cast.
   */
  public static String initialDefault(NestedField field) {
    return literal(field.type(), field.initialDefault());
  }

  /** Returns the field's value for new rows that omit it, as a literal for DuckDB to cast. */
  public static String writeDefault(NestedField field) {
    return literal(field.type(), field.writeDefault());
  }

  private static String literal(Type type, @Nullable Object value) {
    return value == null ? "NULL" : SqlText.string(ColumnDefaults.text(type, value));
  }
}
