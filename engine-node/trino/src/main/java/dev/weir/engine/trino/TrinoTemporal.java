package dev.weir.engine.trino;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Parses the text in which Trino's client protocol sends times and intervals. Each method throws
 * ArithmeticException if the value cannot be represented exactly. Stateless.
 */
final class TrinoTemporal {
  static final long MICROS_PER_SECOND = 1_000_000;
  static final long NANOS_PER_SECOND = 1_000_000_000;

  private static final int MONTHS_PER_YEAR = 12;
  private static final int CLOCK_CHARS = "00:00:00".length();

  /** An interval in Arrow's representation. */
  record Interval(int months, int days, long nanos) {}

  private TrinoTemporal() {}

  /**
   * Returns the days since 1970 of a date, whose year may have a sign and more than four digits.
   */
  static int epochDay(String date) {
    int month = date.length() - "01-31".length();
    return Math.toIntExact(
        LocalDate.of(
                Integer.parseInt(date, 0, month - 1, 10),
                Integer.parseInt(date, month, month + 2, 10),
                Integer.parseInt(date, month + 3, month + 5, 10))
            .toEpochDay());
  }

  /** Returns a time of day, such as {@code 12:00:00.123}, in units since midnight. */
  static long time(String time, long perSecond) {
    long units = LocalTime.parse(time.substring(0, CLOCK_CHARS)).toSecondOfDay() * perSecond;
    return time.length() == CLOCK_CHARS
        ? units
        : units
            + new BigDecimal(time.substring(CLOCK_CHARS))
                .multiply(BigDecimal.valueOf(perSecond))
                .longValueExact();
  }

  /** Returns a timestamp, which may be followed by a time zone, in units since 1970. */
  static long timestamp(String timestamp, long perSecond) {
    int timeStart = timestamp.indexOf(' ') + 1;
    int zoneStart = timestamp.indexOf(' ', timeStart) + 1;
    long time =
        time(
            timestamp.substring(timeStart, zoneStart == 0 ? timestamp.length() : zoneStart - 1),
            perSecond);
    long seconds =
        Duration.ofDays(epochDay(timestamp.substring(0, timeStart - 1))).toSeconds()
            + time / perSecond;
    if (zoneStart > 0) {
      List<ZoneOffset> offsets =
          ZoneId.of(timestamp.substring(zoneStart))
              .getRules()
              .getValidOffsets(LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC));
      if (offsets.size() != 1) {
        throw new ArithmeticException("the local time occurs twice in its time zone");
      }
      seconds -= offsets.getFirst().getTotalSeconds();
    }
    return Math.addExact(Math.multiplyExact(seconds, perSecond), time % perSecond);
  }

  /** Parses {@code years-months} or {@code days hours:minutes:seconds}, with an optional sign. */
  static Interval interval(String interval) {
    int sign = interval.startsWith("-") ? -1 : 1;
    String text = interval.substring(sign < 0 ? 1 : 0);
    int space = text.indexOf(' ');
    if (space < 0) {
      int dash = text.indexOf('-');
      long months =
          Long.parseLong(text.substring(0, dash)) * MONTHS_PER_YEAR
              + Long.parseLong(text.substring(dash + 1));
      return new Interval(Math.toIntExact(sign * months), 0, 0);
    }
    return new Interval(
        0,
        Math.toIntExact(sign * Long.parseLong(text.substring(0, space))),
        sign * time(text.substring(space + 1), NANOS_PER_SECOND));
  }
}
