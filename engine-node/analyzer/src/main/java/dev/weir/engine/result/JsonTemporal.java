package dev.weir.engine.result;

import static dev.weir.types.TimeScale.NANOS_PER_SECOND;
import static dev.weir.types.TimeScale.SECONDS_PER_DAY;

import dev.weir.types.TimeScale;
import java.time.LocalDate;
import java.util.function.IntToLongFunction;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntervalMonthDayNanoVector;

/**
 * Writes dates, times, timestamps and intervals as ISO 8601 strings. Years outside 0 to 9999 have a
 * sign. DuckDB's infinite dates are written as "Infinity" and "-Infinity", like infinite numbers.
 */
final class JsonTemporal {

  private JsonTemporal() {}

  static JsonColumn timestamp(FieldVector vector) {
    TimeScale scale = TimeScale.of(vector);
    IntToLongFunction counts = TimeScale.counts(vector);
    return (row, out) -> {
      long count = counts.applyAsLong(row);
      if (TimeScale.isInfinite(count)) {
        infinity(count, out);
        return;
      }
      long seconds = scale.seconds(count);
      out.raw('"');
      date(Math.floorDiv(seconds, SECONDS_PER_DAY), out);
      out.raw('T');
      clock(Math.floorMod(seconds, SECONDS_PER_DAY), scale.nanos(count), out);
      if (scale.zoned()) {
        out.raw('Z');
      }
      out.raw('"');
    };
  }

  static void day(int epochDay, JsonOutput out) {
    if (TimeScale.isInfiniteDate(epochDay)) {
      infinity(epochDay, out);
    } else {
      out.raw('"');
      date(epochDay, out);
      out.raw('"');
    }
  }

  private static void infinity(long sign, JsonOutput out) {
    out.quotedAscii(sign > 0 ? "Infinity" : "-Infinity");
  }

  private static void date(long epochDay, JsonOutput out) {
    LocalDate date = LocalDate.ofEpochDay(epochDay);
    if (date.getYear() < 0 || date.getYear() > 9_999) {
      out.ascii(date.toString());
      return;
    }
    out.padded(date.getYear(), 4);
    out.raw('-');
    out.padded(date.getMonthValue(), 2);
    out.raw('-');
    out.padded(date.getDayOfMonth(), 2);
  }

  static JsonColumn time(FieldVector vector) {
    TimeScale scale = TimeScale.of(vector);
    IntToLongFunction counts = TimeScale.counts(vector);
    return (row, out) -> {
      long count = counts.applyAsLong(row);
      out.raw('"');
      clock(scale.seconds(count), scale.nanos(count), out);
      out.raw('"');
    };
  }

  /** Writes a time of day without wrapping, because {@code 24:00:00} is a valid time in DuckDB. */
  private static void clock(long secondOfDay, long nanos, JsonOutput out) {
    out.padded(secondOfDay / 3_600, 2);
    out.raw(':');
    out.padded(secondOfDay / 60 % 60, 2);
    out.raw(':');
    out.padded(secondOfDay % 60, 2);
    fraction(nanos, out);
  }

  private static void fraction(long nanos, JsonOutput out) {
    if (nanos == 0) {
      return;
    }
    int digits = 9;
    long rest = nanos;
    while (rest % 10 == 0) {
      rest /= 10;
      digits--;
    }
    out.raw('.');
    out.padded(rest, digits);
  }

  /** Writes an ISO 8601 duration in which each component has its own sign. */
  static void interval(ArrowBuf data, int row, JsonOutput out) {
    int months = IntervalMonthDayNanoVector.getMonths(data, row);
    int days = IntervalMonthDayNanoVector.getDays(data, row);
    long nanos = IntervalMonthDayNanoVector.getNanoseconds(data, row);
    out.raw('"');
    out.raw('P');
    part(months / 12, 'Y', out);
    part(months % 12, 'M', out);
    part(days, 'D', out);
    long seconds = nanos / NANOS_PER_SECOND;
    long fraction = Math.abs(nanos % NANOS_PER_SECOND);
    if (nanos != 0) {
      out.raw('T');
      part(seconds / 3_600, 'H', out);
      part(seconds / 60 % 60, 'M', out);
      if (seconds % 60 != 0 || fraction != 0) {
        if (nanos < 0) {
          out.raw('-');
        }
        out.digits(Math.abs(seconds % 60));
        fraction(fraction, out);
        out.raw('S');
      }
    } else if (months == 0 && days == 0) {
      out.ascii("T0S");
    }
    out.raw('"');
  }

  private static void part(long amount, char unit, JsonOutput out) {
    if (amount != 0) {
      out.digits(amount);
      out.raw(unit);
    }
  }
}
