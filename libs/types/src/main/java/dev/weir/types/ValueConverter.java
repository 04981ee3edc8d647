package dev.weir.types;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.UnsafeByteOperations;
import dev.weir.contracts.error.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.temporal.TemporalAccessor;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ByteBuffers;
import org.apache.iceberg.util.UUIDUtil;
import org.jspecify.annotations.Nullable;

/**
 * Converts an input value to the form that {@link SegmentBatch} stores for a type: a boxed
 * primitive, a {@link BigDecimal} with the type's scale, bytes for strings, UUIDs and binary
 * values, or an {@code Object[]} for nested types, where a map's keys and values alternate. {@link
 * ChangeRow#set} lists the input values.
 */
public final class ValueConverter {
  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final int UUID_BYTES = 16;
  private static final String HEX_PREFIX = "\\x";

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
    return switch (type.typeId()) {
      case BOOLEAN -> toBoolean(value, type);
      case INTEGER -> NumberValues.toInt(value, type);
      case LONG -> NumberValues.toLong(value, type);
      case FLOAT -> NumberValues.toFloat(value, type);
      case DOUBLE -> NumberValues.toDouble(value, type);
      case DECIMAL -> NumberValues.toDecimal(value, (Types.DecimalType) type);
      case DATE -> TemporalValues.toDate(value, type);
      case TIME -> TemporalValues.toTime(value, type);
      case TIMESTAMP -> TemporalValues.toTimestamp(value, (Types.TimestampType) type);
      case STRING -> toUtf8(value, type);
      case UUID -> toUuid(value, type).getBytes(StandardCharsets.US_ASCII);
      case BINARY, FIXED -> toBinary(value, type);
      case LIST -> toList(value, type.asListType());
      case MAP -> toMap(entries(value, type), type.asMapType());
      case STRUCT -> toStruct(entries(value, type), type.asStructType());
      default -> throw new IllegalArgumentException("segments cannot store " + type);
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

  private static boolean toBoolean(Object value, Type type) {
    if (value instanceof Boolean flag) {
      return flag;
    }
    String text = value instanceof String || value instanceof Number ? value.toString() : "";
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "t", "1" -> true;
      case "false", "f", "0" -> false;
      default -> throw InvalidValueException.mismatch(value, type);
    };
  }

  private static byte[] toUtf8(Object value, Type type) {
    String text =
        switch (value) {
          case String string -> string;
          case List<?> _, Map<?, ?> _, MapEntries _ -> JsonValues.format(value);
          case Boolean _, Number _, NumberLiteral _, UUID _, TemporalAccessor _ -> value.toString();
          default -> throw InvalidValueException.mismatch(value, type);
        };
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    // The encoder replaces an unpaired surrogate with a question mark.
    boolean suspect = bytes.length != text.length() || contains(bytes, '?');
    if (suspect && text.codePoints().anyMatch(ValueConverter::isSurrogate)) {
      throw new InvalidValueException(
          ErrorCode.VALUE_ERROR,
          "the string has an unpaired surrogate, which is not valid Unicode");
    }
    return bytes;
  }

  private static boolean contains(byte[] bytes, char character) {
    for (byte each : bytes) {
      if (each == character) {
        return true;
      }
    }
    return false;
  }

  private static boolean isSurrogate(int codePoint) {
    return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
  }

  public static boolean isUtf8(byte[] bytes, int offset, int length) {
    return UnsafeByteOperations.unsafeWrap(bytes, offset, length).isValidUtf8();
  }

  private static String toUuid(Object value, Type type) {
    return switch (value) {
      case UUID uuid -> uuid.toString();
      case String text when UUID_TEXT.matcher(text).matches() -> text.toLowerCase(Locale.ROOT);
      case byte[] bytes when bytes.length == UUID_BYTES -> UUIDUtil.convert(bytes).toString();
      default -> throw InvalidValueException.mismatch(value, type);
    };
  }

  private static byte[] toBinary(Object value, Type type) {
    byte[] bytes =
        switch (value) {
          case byte[] array -> array;
          case ByteBuffer buffer -> ByteBuffers.toByteArray(buffer);
          case String text -> decode(text);
          default -> throw InvalidValueException.mismatch(value, type);
        };
    if (type instanceof Types.FixedType fixed && bytes.length != fixed.length()) {
      throw new InvalidValueException(
          ErrorCode.VALUE_ERROR, "the value has " + bytes.length + " bytes, not " + fixed.length());
    }
    return bytes;
  }

  private static byte[] decode(String text) {
    try {
      return text.startsWith(HEX_PREFIX)
          ? HexFormat.of().parseHex(text, HEX_PREFIX.length(), text.length())
          : Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException malformed) {
      throw new InvalidValueException(
          ErrorCode.TYPE_MISMATCH,
          InvalidValueException.describe(text)
              + " is neither Base64 nor \\x and hexadecimal digits");
    }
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
