package dev.weir.types;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Converts an input value to the form that the Arrow vector of a column stores: a boxed primitive,
 * a {@link BigDecimal} with the type's scale, bytes for strings, UUIDs and binary values, or an
 * {@code Object[]} for nested types, where a map's keys and values alternate. The input is a Java
 * or JSON value, or a string with the text form of the type.
 */
public final class ValueConverter {

  private ValueConverter() {}

  /**
   * Converts a value. NULL stays NULL; the caller checks whether that is allowed.
   *
   * @throws InvalidValueException if the type cannot store the value without loss
   */
  public static @Nullable Object convert(@Nullable Object input, Type type) {
    Object value = input instanceof JsonNode node ? unwrap(node) : input;
    if (value instanceof String json && type.isNestedType()) {
      value = JsonValues.parse(json);
    }
    if (value == null) {
      return null;
    }
    if (SqlType.of(type).storage() instanceof Storage.Native(_, Conversion rules)) {
      return rules.convert().apply(value, type);
    }
    return switch (type) {
      case Types.ListType list -> toList(value, list);
      case Types.MapType map -> toMap(entries(value, type), map);
      case Types.StructType struct -> toStruct(entries(value, type), struct);
      default -> throw InvalidValueException.mismatch(value, type);
    };
  }

  private static @Nullable Object unwrap(JsonNode node) {
    return switch (node.getNodeType()) {
      case NULL, MISSING -> null;
      case STRING -> node.textValue();
      case BOOLEAN -> node.booleanValue();
      case NUMBER -> node.numberValue();
      default -> JsonValues.parse(node.toString());
    };
  }

  private static @Nullable Object[] toList(Object value, Types.ListType type) {
    if (!(value instanceof List<?> elements)) {
      throw InvalidValueException.mismatch(value, type);
    }
    Types.NestedField element = type.field(type.elementId());
    return elements.stream().map(each -> member(each, element)).toArray();
  }

  private static MapEntries entries(Object value, Type type) {
    return switch (value) {
      case MapEntries entries -> entries;
      case Map<?, ?> map -> MapEntries.of(map);
      default -> throw InvalidValueException.mismatch(value, type);
    };
  }

  private static @Nullable Object[] toMap(MapEntries entries, Types.MapType type) {
    @Nullable Object[] result = new Object[2 * entries.keys().size()];
    Set<@Nullable Object> keys = new HashSet<>();
    for (int i = 0; i < entries.keys().size(); i++) {
      Object key = entries.keys().get(i);
      result[2 * i] = member(key, type.field(type.keyId()));
      result[2 * i + 1] = member(entries.values().get(i), type.field(type.valueId()));
      if (!keys.add(identity(result[2 * i]))) {
        throw repeated(Objects.requireNonNull(key));
      }
    }
    return result;
  }

  /** Returns an object that is equal for converted values that DuckDB considers equal. */
  private static @Nullable Object identity(@Nullable Object converted) {
    return switch (converted) {
      case byte[] bytes -> ByteBuffer.wrap(bytes);
      case Object[] members -> Arrays.stream(members).map(ValueConverter::identity).toList();
      // Adding zero turns -0.0 into 0.0.
      case Double _, Float _ -> ((Number) converted).doubleValue() + 0.0;
      case null, default -> converted;
    };
  }

  private static @Nullable Object[] toStruct(MapEntries entries, Types.StructType type) {
    Map<Integer, @Nullable Object> given = new HashMap<>();
    for (int i = 0; i < entries.keys().size(); i++) {
      String name = String.valueOf(entries.keys().get(i));
      Types.NestedField field =
          type.field(name) != null ? type.field(name) : type.caseInsensitiveField(name);
      if (field == null) {
        throw new InvalidValueException(
            ErrorCode.COLUMN_NOT_FOUND,
            "the struct has no field " + InvalidValueException.describe(name));
      }
      if (given.containsKey(field.fieldId())) {
        throw repeated(name);
      }
      given.put(field.fieldId(), entries.values().get(i));
    }
    return type.fields().stream().map(field -> member(given.get(field.fieldId()), field)).toArray();
  }

  private static @Nullable Object member(@Nullable Object value, Types.NestedField field) {
    try {
      Object converted = convert(value, field.type());
      if (converted == null && field.isRequired()) {
        throw new InvalidValueException(ErrorCode.NULL_NOT_ALLOWED, "NULL is not allowed");
      }
      return converted;
    } catch (InvalidValueException invalid) {
      throw invalid.at(field.name());
    }
  }

  public static InvalidValueException repeated(Object key) {
    return new InvalidValueException(
        ErrorCode.BAD_REQUEST, "the key " + InvalidValueException.describe(key) + " is repeated");
  }
}
