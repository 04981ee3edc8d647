package dev.weir.types;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.regex.Pattern;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * Converts input values to days or microseconds without loss. A number is never accepted, because
 * its unit is unknown. Every method throws {@link InvalidValueException} instead of truncating.
 */
public final class TemporalValues {
  public static final long MICROS_PER_DAY = 86_400_000_000L;

  /** DuckDB's earliest timestamp, 290309-12-22 BC. */
  private static final long MICROS_MIN = -9_223_372_022_400_000_000L;

  private static final long MICROS_PER_SECOND = 1_000_000;
  private static final int NANOS_PER_MICRO = 1_000;
  private static final Pattern END_OF_DAY = Pattern.compile("24:00(:00(\\.0+)?)?");

  /** The values that DuckDB and PostgreSQL order before and after all dates and timestamps. */
  enum Infinity {
    POSITIVE(1),
    NEGATIVE(-1);

    private final int sign;

    Infinity(int sign) {
      this.sign = sign;
    }
  }

  private TemporalValues() {}

  static int toDate(Object value, Type type) {
    Infinity infinity = findInfinity(value);
    if (infinity != null) {
      return infinity.sign * Integer.MAX_VALUE;
    }
    LocalDateTime local = local(value, type);
    if (!local.toLocalTime().equals(LocalTime.MIDNIGHT)) {
      throw InvalidValueException.lossy(value, type);
    }
    long days = local.toLocalDate().toEpochDay();
    if (Math.abs(days) >= Integer.MAX_VALUE) {
      throw InvalidValueException.outOfRange(value, type);
    }
    return (int) days;
  }

  static long toTime(Object value, Type type) {
    if (value instanceof String text
        && text.startsWith("24")
        && END_OF_DAY.matcher(text).matches()) {
      return MICROS_PER_DAY;
    }
    LocalTime time =
        switch (value) {
          case LocalTime local -> local;
          case String text -> TemporalText.parseTime(text, type);
          default -> throw InvalidValueException.mismatch(value, type);
        };
    long nanos = time.toNanoOfDay();
    if (nanos % NANOS_PER_MICRO != 0) {
      throw InvalidValueException.lossy(value, type);
    }
    return nanos / NANOS_PER_MICRO;
  }

  /** A value without an offset is in UTC. A column without a time zone accepts no other offset. */
  static long toTimestamp(Object value, Types.TimestampType type) {
    Infinity infinity = findInfinity(value);
    if (infinity != null) {
      return infinity.sign * Long.MAX_VALUE;
    }
    Instant instant =
        type.shouldAdjustToUTC()
            ? dateTime(value, type).toInstant()
            : local(value, type).toInstant(ZoneOffset.UTC);
    int nanos = instant.getNano();
    if (nanos % NANOS_PER_MICRO != 0) {
      throw InvalidValueException.lossy(value, type);
    }
    long seconds = instant.getEpochSecond();
    if (seconds < MICROS_MIN / MICROS_PER_SECOND || seconds >= Long.MAX_VALUE / MICROS_PER_SECOND) {
      throw InvalidValueException.outOfRange(value, type);
    }
    return seconds * MICROS_PER_SECOND + nanos / NANOS_PER_MICRO;
  }

  /** Returns whether DuckDB can represent these microseconds, as a timestamp or as infinity. */
  public static boolean isTimestamp(long micros) {
    return micros >= MICROS_MIN || micros == -Long.MAX_VALUE;
  }

  private static @Nullable Infinity findInfinity(Object value) {
    if (value instanceof String text) {
      if (text.equalsIgnoreCase("infinity")) {
        return Infinity.POSITIVE;
      }
      return text.equalsIgnoreCase("-infinity") ? Infinity.NEGATIVE : null;
    }
    return value instanceof Infinity infinity ? infinity : null;
  }

  private static LocalDateTime local(Object value, Type type) {
    OffsetDateTime dateTime = dateTime(value, type);
    if (!dateTime.getOffset().equals(ZoneOffset.UTC)) {
      throw InvalidValueException.lossy(value, type);
    }
    return dateTime.toLocalDateTime();
  }

  private static OffsetDateTime dateTime(Object value, Type type) {
    try {
      return switch (value) {
        case String text -> TemporalText.parseDateTime(text, type);
        case LocalDate date -> date.atStartOfDay().atOffset(ZoneOffset.UTC);
        case LocalDateTime local -> local.atOffset(ZoneOffset.UTC);
        case Instant instant -> instant.atOffset(ZoneOffset.UTC);
        case OffsetDateTime dateTime -> dateTime;
        case ZonedDateTime zoned -> zoned.toOffsetDateTime();
        default -> throw InvalidValueException.mismatch(value, type);
      };
    } catch (DateTimeException overflow) {
      throw InvalidValueException.outOfRange(value, type);
    }
  }
}
