package dev.weir.engine.result;

import static dev.weir.types.TimeScale.NANOS_PER_SECOND;
import static dev.weir.types.TimeScale.SECONDS_PER_DAY;

import dev.weir.types.TimeScale;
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
      date(Math.floorDiv(seconds, SECONDS_PER_DAY), out, false);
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
      date(epochDay, out, true);
    }
  }

  private static void infinity(long sign, JsonOutput out) {
    out.quotedAscii(sign > 0 ? "Infinity" : "-Infinity");
  }

  /**
   * Writes the calendar date of an epoch day, using Howard Hinnant's {@code civil_from_days}
   * algorithm.
   */
  private static void date(long epochDay, JsonOutput out, boolean quotes) {
    long days = epochDay + 719_468;
    long era = Math.floorDiv(days, 146_097L);
    long dayOfEra = days - era * 146_097L;
    long yearOfEra = (dayOfEra - dayOfEra / 1_460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365;
    long dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100);
    long shiftedMonth = (5 * dayOfYear + 2) / 153;
    long day = dayOfYear - (153 * shiftedMonth + 2) / 5 + 1;
    long month = shiftedMonth < 10 ? shiftedMonth + 3 : shiftedMonth - 9;
    long year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0);
    if (quotes) {
      out.raw('"');
    }
    year(year, out);
    out.raw('-');
    out.padded(month, 2);
    out.raw('-');
    out.padded(day, 2);
    if (quotes) {
      out.raw('"');
    }
  }

  private static void year(long year, JsonOutput out) {
    if (year < 0) {
      out.raw('-');
    } else if (year > 9_999) {
      out.raw('+');
    }
    long size = Math.abs(year);
    if (size > 9_999) {
      out.digits(size);
    } else {
      out.padded(size, 4);
    }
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
