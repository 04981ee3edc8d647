package dev.weir.web.server.http;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Parses query parameters. An empty parameter counts as omitted, and an invalid one fails with
 * BAD_REQUEST, whereas JAX-RS would report 404.
 */
public final class QueryValues {
  private static final int CHARS_MAX = 1_000;
  private static final Instant TIME_MAX = Instant.parse("9999-12-31T23:59:59Z");

  /** Accepts only years of four digits, so that date arithmetic cannot overflow. */
  private static final DateTimeFormatter DAY =
      new DateTimeFormatterBuilder()
          .appendValue(ChronoField.YEAR, 4)
          .appendPattern("-MM-dd")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private QueryValues() {}

  public static @Nullable String text(String name, @Nullable String value) {
    if (value != null && value.length() > CHARS_MAX) {
      throw invalid(name, "at most " + CHARS_MAX + " characters");
    }
    return value == null || value.isEmpty() ? null : value;
  }

  /** Parses the name of a constant in any letter case. */
  public static <E extends Enum<E>> @Nullable E constant(
      String name, @Nullable String value, Class<E> type) {
    return text(name, value) == null
        ? null
        : Arrays.stream(type.getEnumConstants())
            .filter(constant -> constant.name().equalsIgnoreCase(value))
            .findFirst()
            .orElseThrow(() -> invalid(name, "one of " + Arrays.toString(type.getEnumConstants())));
  }

  public static @Nullable LocalDate day(String name, @Nullable String value) {
    String text = text(name, value);
    try {
      return text == null ? null : LocalDate.parse(text, DAY);
    } catch (DateTimeParseException e) {
      throw invalid(name, "a date such as 2026-01-31");
    }
  }

  /** Parses a timestamp to epoch milliseconds, limited to the years from 1970 to 9999. */
  public static long epochMillis(String name, @Nullable String value, long omitted) {
    String text = text(name, value);
    try {
      return text == null ? omitted : clamp(Instant.parse(text)).toEpochMilli();
    } catch (DateTimeParseException e) {
      throw invalid(name, "a timestamp such as 2026-01-31T12:00:00Z");
    }
  }

  private static Instant clamp(Instant time) {
    if (time.isBefore(Instant.EPOCH)) {
      return Instant.EPOCH;
    }
    return time.isAfter(TIME_MAX) ? TIME_MAX : time;
  }

  private static WeirException invalid(String name, String expected) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "The parameter '" + name + "' is not valid.",
        "Set it to " + expected + ".");
  }
}
