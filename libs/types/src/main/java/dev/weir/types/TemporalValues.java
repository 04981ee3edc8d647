package dev.weir.types;

import dev.weir.types.Conversion.Cast;
import dev.weir.types.SqlType.Family;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.regex.Pattern;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.iceberg.types.Type;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Conversion} rules of dates, times and timestamps, which are stored as days or
 * microseconds. A number is never accepted, because its unit is unknown.
 */
public final class TemporalValues {
  public static final long MICROS_PER_DAY = 86_400_000_000L;

  static final Conversion DATE =
      new Conversion(TemporalValues::toDate, TemporalValues::losesTime, TemporalValues::losesNanos);
  static final Conversion TIME =
      new Conversion(
          TemporalValues::toTime, TemporalValues::losesDateOrOffset, TemporalValues::losesNanos);
  static final Conversion TIMESTAMP =
      new Conversion(
          TemporalValues::toTimestamp, TemporalValues::losesOffset, TemporalValues::losesNanos);

  /** DuckDB's earliest timestamp, 290309-12-22 BC. */
  private static final long MICROS_MIN = -9_223_372_022_400_000_000L;

  private static final int NANOS_PER_MICRO = 1_000;

  /** The shortest time with more than microsecond precision. */
  private static final int NANOS_LENGTH_MIN = "0:00:00.0000001".length();

  private static final Pattern NANOS = Pattern.compile(":\\d\\d[.,]\\d{6}0*[1-9]");

  /** The values that DuckDB and PostgreSQL order before and after all dates and timestamps. */
  public enum Infinity {
    POSITIVE(1),
    NEGATIVE(-1);

    private final int sign;

    Infinity(int sign) {
      this.sign = sign;
    }

    public static Infinity of(long sign) {
      return sign > 0 ? POSITIVE : NEGATIVE;
    }

    @Override
    public String toString() {
      return sign > 0 ? "infinity" : "-infinity";
    }
  }

  private TemporalValues() {}

  private static int toDate(Object value, Type type) {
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

  private static long toTime(Object value, Type type) {
    long nanos =
        switch (value) {
          case LocalTime time -> time.toNanoOfDay();
          case String text ->
              TemporalText.findNanoOfDay(text)
                  .orElseThrow(() -> InvalidValueException.mismatch(text, type));
          default -> throw InvalidValueException.mismatch(value, type);
        };
    if (nanos % NANOS_PER_MICRO != 0) {
      throw InvalidValueException.lossy(value, type);
    }
    return nanos / NANOS_PER_MICRO;
  }

  /** A value without an offset is in UTC. A column without a time zone accepts no other offset. */
  private static long toTimestamp(Object value, Type type) {
    Infinity infinity = findInfinity(value);
    if (infinity != null) {
      return infinity.sign * Long.MAX_VALUE;
    }
    Instant instant =
        SqlType.of(type) == SqlType.TIMESTAMPTZ
            ? dateTime(value, type).toInstant()
            : local(value, type).toInstant(ZoneOffset.UTC);
    int nanos = instant.getNano();
    if (nanos % NANOS_PER_MICRO != 0) {
      throw InvalidValueException.lossy(value, type);
    }
    try {
      long micros = TimeScale.MICROS.count(instant.getEpochSecond(), nanos);
      if (micros < MICROS_MIN || TimeScale.isInfinite(micros)) {
        throw InvalidValueException.outOfRange(value, type);
      }
      return micros;
    } catch (ArithmeticException overflow) {
      throw InvalidValueException.outOfRange(value, type);
    }
  }

  /** Returns whether DuckDB can represent these microseconds, as a timestamp or as infinity. */
  public static boolean isTimestamp(long micros) {
    return micros >= MICROS_MIN || micros == -Long.MAX_VALUE;
  }

  /** Returns the infinity that a value is or denotes, or null. */
  public static @Nullable Infinity findInfinity(Object value) {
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
        case String text -> TemporalText.parse(text).withOffset();
        case LocalDate date -> date.atStartOfDay().atOffset(ZoneOffset.UTC);
        case LocalDateTime local -> local.atOffset(ZoneOffset.UTC);
        case Instant instant -> instant.atOffset(ZoneOffset.UTC);
        case OffsetDateTime dateTime -> dateTime;
        case ZonedDateTime zoned -> zoned.toOffsetDateTime();
        default -> throw InvalidValueException.mismatch(value, type);
      };
    } catch (DateTimeException invalid) {
      throw value instanceof String
          ? InvalidValueException.mismatch(value, type)
          : InvalidValueException.outOfRange(value, type);
    }
  }

  /** Returns whether a string contains a time that is more precise than a microsecond. */
  public static boolean hasNanos(String text) {
    return text.length() >= NANOS_LENGTH_MIN
        && (text.indexOf('.') >= 0 || text.indexOf(',') >= 0)
        && NANOS.matcher(text).find();
  }

  private static @Nullable String losesNanos(Cast cast) {
    boolean nanos = TimeScale.unitOf(cast.source().arrow()) == TimeUnit.NANOSECOND;
    return cast.isFromText() || nanos ? cast.matches(NANOS.pattern()) : null;
  }

  private static @Nullable String losesTime(Cast cast) {
    return cast.isFromText() || cast.source().family() == Family.TIMESTAMP
        ? cast.differsAs("TIMESTAMP")
        : null;
  }

  private static String losesDateOrOffset(Cast cast) {
    return cast.matches("^\\s*\\d+-\\d+-\\d+|\\d[-+][0:]*[1-9]");
  }

  /** Casting a string to a local timestamp drops its offset. */
  private static @Nullable String losesOffset(Cast cast) {
    return cast.isFromText() ? cast.differsAs("TIMESTAMPTZ") : null;
  }
}
