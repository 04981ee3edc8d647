package dev.weir.engine.write.segment;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.metadata.ColumnDefaults;
import dev.weir.engine.analyzer.metadata.StoredConstraints;
import dev.weir.engine.dialect.literal.IntervalLiteral;
import dev.weir.storage.iceberg.StreamOptions;
import dev.weir.types.ColumnTypes;
import dev.weir.types.InvalidValueException;
import dev.weir.types.JsonValues;
import dev.weir.types.LogicalType;
import dev.weir.types.PgType;
import dev.weir.types.ValueConverter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** The columns and constraints that streamed rows of one table must satisfy. Immutable. */
public final class SegmentSchema {
  /** The field of an input row that overrides its operation, unless the table has such a column. */
  static final String OPERATION_FIELD = "_op";

  /**
   * A top-level column.
   *
   * @param index the column's position, from 0
   * @param usesSequence whether its default calls a sequence, which a stream cannot do
   */
  record Column(
      int index,
      Types.NestedField field,
      boolean key,
      boolean version,
      boolean hasDefault,
      boolean usesSequence,
      @Nullable LogicalType logical) {
    /** Converts an input value like {@link ValueConverter#convert}, and checks its logical type. */
    @Nullable Object convert(@Nullable Object value) {
      Object converted = ValueConverter.convert(value, field.type());
      if (logical != null && converted instanceof byte[] utf8) {
        requireValid(new String(utf8, StandardCharsets.UTF_8), logical);
      }
      if (logical != null
          && logical.sized() != null
          && converted instanceof Number number
          && logical.sized().type() == PgType.INT2
          && number.shortValue() != number.longValue()) {
        throw new InvalidValueException(
            ErrorCode.TYPE_MISMATCH, number + " is out of range for smallint");
      }
      if (logical != null
          && logical.sized() != null
          && converted instanceof Long micros
          && logical.sized().rounds(micros)) {
        throw new InvalidValueException(
            ErrorCode.VALUE_ERROR, "the seconds have more digits than " + logical.shortName());
      }
      return converted;
    }

    /** Returns whether a row with this operation must not set the column to NULL. */
    boolean isRequired(Operation operation) {
      return key || (operation != Operation.DELETE && (version || field.isRequired()));
    }
  }

  private final Schema schema;
  private final String json;
  private final List<Field> fields;
  private final List<Column> columns;
  private final Map<String, Column> byName = new HashMap<>();
  private final boolean hasKey;
  private final int rowBytes;

  private SegmentSchema(Schema schema, Map<String, String> properties) {
    this.schema = schema;
    this.json = SchemaParser.toJson(schema);
    this.fields = SegmentFormat.fields(schema);
    this.rowBytes = SegmentBatch.fixedBytes(fields);
    Optional<Integer> version =
        StreamOptions.versionColumn(schema, properties).map(Types.NestedField::fieldId);
    ColumnDefaults defaults = ColumnDefaults.of(schema, properties);
    List<Column> all = new ArrayList<>();
    for (Types.NestedField field : schema.columns()) {
      Column column =
          new Column(
              all.size(),
              field,
              schema.identifierFieldIds().contains(field.fieldId()),
              version.equals(Optional.of(field.fieldId())),
              defaults.describe(field) != null && defaults.findIdentity(field).isEmpty(),
              defaults.usesSequence(field),
              ColumnTypes.find(field, properties));
      all.add(column);
      byName.put(field.name(), column);
      byName.putIfAbsent(field.name().toLowerCase(Locale.ROOT), column);
    }
    this.columns = List.copyOf(all);
    this.hasKey = all.stream().anyMatch(Column::key);
  }

  /** See {@link #of(Schema, Map)}. */
  public static SegmentSchema of(Table table) {
    return of(table.schema(), table.properties());
  }

  /**
   * Reads the constraints from a table's schema and properties.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED for a constraint or a type that Weir cannot
   *     stream, BAD_REQUEST for an invalid version column
   */
  public static SegmentSchema of(Schema schema, Map<String, String> properties) {
    if (!StoredConstraints.listEnforced(schema, properties).isEmpty()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "cannot stream rows into a table with CHECK or UNIQUE constraints, because rows are acknowledged before they could be checked",
          "Write with INSERT, MERGE or COPY, or run ALTER TABLE … DROP CONSTRAINT.");
    }
    return new SegmentSchema(schema, properties);
  }

  public Schema schema() {
    return schema;
  }

  public boolean hasKey() {
    return hasKey;
  }

  String json() {
    return json;
  }

  List<Field> fields() {
    return fields;
  }

  List<Column> columns() {
    return columns;
  }

  /** Returns the bytes that every row occupies, whatever its values. */
  int rowBytes() {
    return rowBytes;
  }

  boolean isOperationField(String name) {
    return name.equals(OPERATION_FIELD) && find(name) == null;
  }

  /** Returns the column with this name, falling back to a case-insensitive match. */
  @Nullable Column find(String name) {
    Column exact = byName.get(name);
    return exact != null ? exact : byName.get(name.toLowerCase(Locale.ROOT));
  }

  private static void requireValid(String text, LogicalType type) {
    boolean valid =
        switch (type.kind()) {
          case JSON, JSONB -> JsonValues.isValid(text);
          case INTERVAL -> IntervalLiteral.findText(text) != null;
          case ENUM -> type.labels().contains(text);
          case HUGEINT -> true;
          case SIZED -> Objects.requireNonNull(type.sized()).accepts(text);
        };
    if (!valid) {
      throw new InvalidValueException(
          ErrorCode.TYPE_MISMATCH,
          InvalidValueException.describe(text)
              + (type.sized() == null ? " is not a valid " : " is too long for ")
              + type.shortName());
    }
  }
}
