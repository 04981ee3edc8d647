package dev.weir.types;

import com.google.protobuf.UnsafeByteOperations;
import dev.weir.contracts.error.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.temporal.TemporalAccessor;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.util.ByteBuffers;
import org.apache.iceberg.util.UUIDUtil;
import org.jspecify.annotations.Nullable;

/** The {@link Conversion} rules of booleans, strings, UUIDs and binary values. */
public final class ScalarValues {
  static final Conversion BOOLEAN =
      new Conversion(ScalarValues::toBoolean, ScalarValues::isOtherNumber, Conversion.NEVER);
  static final Conversion STRING =
      new Conversion(ScalarValues::toUtf8, Conversion.NEVER, Conversion.NEVER);
  static final Conversion UUID_STRING =
      new Conversion(
          (value, type) -> toUuid(value, type).getBytes(StandardCharsets.US_ASCII),
          Conversion.NEVER,
          Conversion.NEVER);
  static final Conversion BINARY =
      new Conversion(ScalarValues::toBinary, Conversion.NEVER, Conversion.NEVER);

  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final int UUID_BYTES = 16;
  private static final String HEX_PREFIX = "\\x";

  private ScalarValues() {}

  /** Returns the boolean that a string denotes, in any case. */
  public static Optional<Boolean> findBoolean(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "t", "yes", "y", "on", "1" -> Optional.of(true);
      case "false", "f", "no", "n", "off", "0" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  private static boolean toBoolean(Object value, Type type) {
    if (value instanceof Boolean flag) {
      return flag;
    }
    String text = value instanceof String || value instanceof Number ? value.toString() : "";
    return findBoolean(text).orElseThrow(() -> InvalidValueException.mismatch(value, type));
  }

  private static @Nullable String isOtherNumber(Conversion.Cast cast) {
    return cast.source().isNumber() ? cast.value() + " NOT IN (0, 1)" : null;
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
    if (suspect && text.codePoints().anyMatch(ScalarValues::isSurrogate)) {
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
}
