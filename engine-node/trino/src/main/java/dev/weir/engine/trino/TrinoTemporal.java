package dev.weir.engine.trino;

import dev.weir.types.TemporalText;
import dev.weir.types.TimeScale;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Parses the text in which Trino's client protocol sends times and intervals. Each method throws
 * ArithmeticException or DateTimeException if the value cannot be represented exactly. Stateless.
 */
final class TrinoTemporal {

  private static final int MONTHS_PER_YEAR = 12;

  /** An interval in Arrow's representation. */
  record Interval(int months, int days, long nanos) {}

  private TrinoTemporal() {}

  /** Returns a time of day, such as {@code 12:00:00.123}, in nanoseconds since midnight. */
  static long time(String time) {
    return TemporalText.findNanoOfDay(time).orElseThrow(ArithmeticException::new);
  }

  /** Returns a timestamp, which may be followed by a time zone, in units since 1970. */
  static long timestamp(String timestamp, TimeScale scale) {
    int zoneStart = timestamp.indexOf(' ', timestamp.indexOf(' ') + 1) + 1;
    LocalDateTime local =
        TemporalText.parse(zoneStart == 0 ? timestamp : timestamp.substring(0, zoneStart - 1))
            .local();
    long seconds = local.toEpochSecond(ZoneOffset.UTC);
    if (zoneStart > 0) {
      List<ZoneOffset> offsets =
          ZoneId.of(timestamp.substring(zoneStart)).getRules().getValidOffsets(local);
      if (offsets.size() != 1) {
        throw new ArithmeticException("the local time occurs twice in its time zone");
      }
      seconds -= offsets.getFirst().getTotalSeconds();
    }
    return scale.count(seconds, local.getNano());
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
        sign * time(text.substring(space + 1)));
  }
}
