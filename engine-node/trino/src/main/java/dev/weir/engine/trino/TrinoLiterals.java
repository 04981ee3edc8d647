package dev.weir.engine.trino;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.SqlText;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Formats Java values as typed Trino literals. Stateless. */
final class TrinoLiterals {
  private static final int DECIMAL_DIGITS_MAX = 38;
  private static final int NANOS_PER_MICRO = 1_000;
  private static final DateTimeFormatter MICROS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT);
  private static final DateTimeFormatter NANOS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSSSS", Locale.ROOT);

  private TrinoLiterals() {}

  /**
   * Returns the literal of a parameter value. An integer has a type prefix, so that it cannot
   * become a column number in ORDER BY or GROUP BY.
   */
  static String of(@Nullable Object value) {
    return switch (value) {
      case null -> "NULL";
      case Boolean flag -> flag.toString();
      case Long number -> typed("BIGINT", number);
      case Integer number -> typed("INTEGER", number);
      case Double number -> typed("DOUBLE", number);
      case Float number -> typed("REAL", number);
      case BigDecimal number -> decimal(number);
      case String text -> SqlText.string(text);
      case byte[] bytes -> "X'" + HexFormat.of().formatHex(bytes) + "'";
      case LocalDate date -> typed("DATE", date);
      case LocalTime time -> typed("TIME", DateTimeFormatter.ISO_LOCAL_TIME.format(time));
      case LocalDateTime time -> typed("TIMESTAMP", timestamp(time));
      case Instant instant ->
          typed("TIMESTAMP", timestamp(LocalDateTime.ofInstant(instant, ZoneOffset.UTC)) + " UTC");
      case UUID id -> typed("UUID", id);
      default ->
          throw new WeirException(
              ErrorCode.TYPE_MISMATCH,
              "a parameter of type "
                  + value.getClass().getSimpleName()
                  + " cannot be sent to Trino",
              "Send a string, and cast it in the statement.");
    };
  }

  /** Returns the argument of LIMIT, OFFSET or FETCH. */
  static String rowCount(@Nullable Object value) {
    if (value instanceof Number number && number.toString().matches("[0-9]{1,19}")) {
      return number.toString();
    }
    throw new WeirException(
        ErrorCode.TYPE_MISMATCH,
        "the parameter of LIMIT, OFFSET or FETCH is not a row count",
        "Send an integer that is not negative.");
  }

  private static String decimal(BigDecimal number) {
    long digits = Math.max((long) number.precision() - Math.min(number.scale(), 0), number.scale());
    if (digits > DECIMAL_DIGITS_MAX) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "a decimal value has more than " + DECIMAL_DIGITS_MAX + " digits, which is Trino's limit",
          "Round the value.");
    }
    return typed("DECIMAL", number.toPlainString());
  }

  private static String timestamp(LocalDateTime time) {
    return (time.getNano() % NANOS_PER_MICRO == 0 ? MICROS : NANOS).format(time);
  }

  private static String typed(String type, Object value) {
    return type + " " + SqlText.string(value.toString());
  }
}
