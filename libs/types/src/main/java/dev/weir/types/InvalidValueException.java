package dev.weir.types;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.Excerpts;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.types.Type;

/**
 * A value or row that a table cannot store without loss. Has no stack trace, because every row of a
 * batch may cause one.
 */
public final class InvalidValueException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int QUOTED_CHARACTERS_MAX = 60;

  private final ErrorCode code;

  public InvalidValueException(ErrorCode code, String message) {
    super(message, null, false, false);
    this.code = code;
  }

  static InvalidValueException mismatch(Object value, Type type) {
    return new InvalidValueException(
        ErrorCode.TYPE_MISMATCH, describe(value) + " is not a valid " + SqlTypeNames.of(type));
  }

  static InvalidValueException outOfRange(Object value, Type type) {
    return new InvalidValueException(
        ErrorCode.VALUE_ERROR, describe(value) + " is out of range for " + SqlTypeNames.of(type));
  }

  static InvalidValueException lossy(Object value, Type type) {
    return new InvalidValueException(
        ErrorCode.VALUE_ERROR,
        describe(value) + " cannot be stored in " + SqlTypeNames.of(type) + " without loss");
  }

  /** Returns a short form of an input value for a message. */
  public static String describe(Object value) {
    return switch (value) {
      case String text -> "'" + Excerpts.of(text, QUOTED_CHARACTERS_MAX) + "'";
      case List<?> _ -> "an array";
      case Map<?, ?> _, MapEntries _ -> "an object";
      case byte[] _, ByteBuffer _ -> "a binary value";
      default -> Excerpts.of(value.toString(), QUOTED_CHARACTERS_MAX);
    };
  }

  /** Returns this failure with the place where it occurred, such as {@code column id}. */
  public InvalidValueException at(String place) {
    return new InvalidValueException(code, place + ": " + getMessage());
  }

  public ErrorCode code() {
    return code;
  }
}
