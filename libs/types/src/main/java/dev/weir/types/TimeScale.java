package dev.weir.types;

import dev.weir.types.TemporalValues.Infinity;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.function.IntToLongFunction;
import org.apache.arrow.vector.BaseFixedWidthVector;
import org.apache.arrow.vector.ValueVector;
import org.apache.arrow.vector.types.TimeUnit;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.jspecify.annotations.Nullable;

/**
 * The scale on which Arrow and Iceberg store a time or timestamp: as a count of units since
 * midnight or 1970.
 *
 * @param zoned whether timestamps are instants rather than local times
 */
public record TimeScale(long perSecond, boolean zoned) {
  public static final long NANOS_PER_SECOND = 1_000_000_000;
  public static final long SECONDS_PER_DAY = 86_400;
  public static final TimeScale MILLIS = new TimeScale(1_000, false);
  public static final TimeScale MICROS = new TimeScale(1_000_000, false);
  public static final TimeScale NANOS = new TimeScale(NANOS_PER_SECOND, false);

  /** Returns the scale of a vector of times or timestamps. */
  public static TimeScale of(ValueVector vector) {
    ArrowType type = vector.getField().getType();
    return new TimeScale(
        switch (Objects.requireNonNull(unitOf(type))) {
          case SECOND -> 1;
          case MILLISECOND -> MILLIS.perSecond;
          case MICROSECOND -> MICROS.perSecond;
          case NANOSECOND -> NANOS_PER_SECOND;
        },
        isZoned(type));
  }

  static @Nullable TimeUnit unitOf(ArrowType type) {
    return type instanceof ArrowType.Timestamp timestamp
        ? timestamp.getUnit()
        : type instanceof ArrowType.Time time ? time.getUnit() : null;
  }

  public static boolean isZoned(ArrowType type) {
    return type instanceof ArrowType.Timestamp timestamp && timestamp.getTimezone() != null;
  }

  /** Returns the counts of a vector of times or timestamps, by row. */
  public static IntToLongFunction counts(ValueVector vector) {
    return ((BaseFixedWidthVector) vector).getTypeWidth() == Long.BYTES
        ? row -> vector.getDataBuffer().getLong((long) row * Long.BYTES)
        : row -> vector.getDataBuffer().getInt((long) row * Integer.BYTES);
  }

  /** DuckDB stores infinity as the largest number, and negative infinity as its negation. */
  public static boolean isInfinite(long count) {
    return Math.abs(count) == Long.MAX_VALUE;
  }

  public static boolean isInfiniteDate(int days) {
    return Math.abs(days) == Integer.MAX_VALUE;
  }

  /** Returns days since 1970 as a LocalDate or an {@link Infinity}. */
  public static Object date(int days) {
    return isInfiniteDate(days) ? Infinity.of(days) : LocalDate.ofEpochDay(days);
  }

  public long seconds(long count) {
    return Math.floorDiv(count, perSecond);
  }

  /** Returns the nanoseconds that follow {@link #seconds}. */
  public int nanos(long count) {
    return (int) (Math.floorMod(count, perSecond) * (NANOS_PER_SECOND / perSecond));
  }

  /**
   * Returns the count for a sum of seconds and nanoseconds.
   *
   * @throws ArithmeticException if this scale cannot represent it exactly
   */
  public long count(long seconds, long nanos) {
    long nanosPerUnit = NANOS_PER_SECOND / perSecond;
    if (nanos % nanosPerUnit != 0) {
      throw new ArithmeticException("the value is more precise than its type");
    }
    return Math.addExact(Math.multiplyExact(seconds, perSecond), nanos / nanosPerUnit);
  }

  /** Returns a LocalTime, or the string {@code 24:00:00}, which that class cannot hold. */
  public Object time(long count) {
    return count == SECONDS_PER_DAY * perSecond
        ? "24:00:00"
        : LocalTime.ofSecondOfDay(seconds(count)).withNano(nanos(count));
  }

  /** Returns an Instant, a LocalDateTime or an {@link Infinity}. */
  public Object timestamp(long count) {
    if (isInfinite(count)) {
      return Infinity.of(count);
    }
    LocalDateTime local = LocalDateTime.ofEpochSecond(seconds(count), nanos(count), ZoneOffset.UTC);
    return zoned ? local.toInstant(ZoneOffset.UTC) : local;
  }
}
