package dev.weir.engine.protocol.postgres.type;

import static dev.weir.types.TimeScale.NANOS_PER_SECOND;
import static dev.weir.types.TimeScale.SECONDS_PER_DAY;

import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.types.TimeScale;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.function.IntToLongFunction;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.IntervalMonthDayNanoVector;
import org.apache.arrow.vector.TimeMicroVector;
import org.apache.arrow.vector.TimeNanoVector;
import org.apache.arrow.vector.TimeStampVector;
import org.jspecify.annotations.Nullable;

/**
 * Encodes dates, times, timestamps and intervals. The text formats are those of PostgreSQL's {@code
 * DateStyle} ISO and {@code IntervalStyle} postgres.
 */
final class TemporalEncoders {
  /** The days from 1970-01-01 to 2000-01-01, from which PostgreSQL's binary formats count. */
  static final int EPOCH_DAYS = 10_957;

  private static final int NANO_DIGITS = 9;

  private TemporalEncoders() {}

  /** Returns the encoder of a temporal vector; null for any other vector. */
  static @Nullable Encoder of(FieldVector vector, boolean binary, ZoneId zone) {
    return switch (vector) {
      case DateDayVector v ->
          binary
              ? (row, out) -> out.int32(binaryDate(v.get(row)))
              : (row, out) -> date(v.get(row), out);
      case TimeMicroVector v -> time(row -> v.get(row) * 1_000, binary);
      case TimeNanoVector v -> time(v::get, binary);
      case TimeStampVector v -> timestamp(v, binary, zone.getRules());
      case IntervalMonthDayNanoVector v -> (row, out) -> interval(v, row, binary, out);
      default -> null;
    };
  }

  private static int binaryDate(int day) {
    if (TimeScale.isInfiniteDate(day)) {
      return day > 0 ? Integer.MAX_VALUE : Integer.MIN_VALUE;
    }
    if (day <= Integer.MIN_VALUE + EPOCH_DAYS) {
      throw outOfRange();
    }
    return day - EPOCH_DAYS;
  }

  private static void date(int day, MessageBuffer out) {
    if (TimeScale.isInfiniteDate(day)) {
      out.text(day > 0 ? "infinity" : "-infinity");
    } else if (calendarDate(day, out)) {
      out.text(" BC");
    }
  }

  /** Appends a date without its era, and returns whether it is before year 1. */
  private static boolean calendarDate(long day, MessageBuffer out) {
    LocalDate date = LocalDate.ofEpochDay(day);
    int year = date.getYear();
    out.padded(year > 0 ? year : 1L - year, 4);
    out.twoDigits('-', date.getMonthValue());
    out.twoDigits('-', date.getDayOfMonth());
    return year <= 0;
  }

  private static Encoder time(IntToLongFunction nanos, boolean binary) {
    return binary
        ? (row, out) -> out.int64(micros(nanos.applyAsLong(row)))
        : (row, out) -> clock(nanos.applyAsLong(row), out);
  }

  private static void clock(long nanos, MessageBuffer out) {
    long seconds = nanos / NANOS_PER_SECOND;
    out.padded(seconds / 3_600, 2);
    out.twoDigits(':', (int) (seconds / 60 % 60));
    out.twoDigits(':', (int) (seconds % 60));
    long fraction = nanos % NANOS_PER_SECOND;
    if (fraction != 0) {
      int width = NANO_DIGITS;
      for (; fraction % 10 == 0; width--) {
        fraction /= 10;
      }
      out.int8('.');
      out.padded(fraction, width);
    }
  }

  private static Encoder timestamp(TimeStampVector vector, boolean binary, ZoneRules zone) {
    TimeScale scale = TimeScale.of(vector);
    ZoneRules rules = scale.zoned() ? zone : null;
    IntToLongFunction values = VectorBytes.longs(vector);
    return (row, out) -> {
      long value = values.applyAsLong(row);
      long seconds = scale.seconds(value);
      long nanos = scale.nanos(value);
      if (!TimeScale.isInfinite(value)) {
        if (binary) {
          out.int64(binaryTimestamp(seconds, nanos));
        } else {
          timestamp(seconds, nanos, rules, out);
        }
      } else if (binary) {
        out.int64(value > 0 ? Long.MAX_VALUE : Long.MIN_VALUE);
      } else {
        out.text(value > 0 ? "infinity" : "-infinity");
      }
    };
  }

  private static long binaryTimestamp(long epochSeconds, long nanos) {
    long seconds = epochSeconds - EPOCH_DAYS * SECONDS_PER_DAY;
    if (Math.abs(seconds) >= Long.MAX_VALUE / TimeScale.MICROS.perSecond()) {
      throw outOfRange();
    }
    return seconds * TimeScale.MICROS.perSecond() + micros(nanos);
  }

  private static void timestamp(
      long epochSeconds, long nanos, @Nullable ZoneRules zone, MessageBuffer out) {
    int offset =
        zone == null ? 0 : zone.getOffset(Instant.ofEpochSecond(epochSeconds)).getTotalSeconds();
    long local = epochSeconds + offset;
    boolean beforeChrist = calendarDate(Math.floorDiv(local, SECONDS_PER_DAY), out);
    out.int8(' ');
    clock(Math.floorMod(local, SECONDS_PER_DAY) * NANOS_PER_SECOND + nanos, out);
    if (zone != null) {
      offset(offset, out);
    }
    if (beforeChrist) {
      out.text(" BC");
    }
  }

  private static void offset(int offset, MessageBuffer out) {
    int seconds = Math.abs(offset);
    out.int8(offset < 0 ? '-' : '+');
    out.padded(seconds / 3_600, 2);
    if (seconds % 3_600 != 0) {
      out.int8(':');
      out.padded(seconds / 60 % 60, 2);
    }
    if (seconds % 60 != 0) {
      out.int8(':');
      out.padded(seconds % 60, 2);
    }
  }

  private static void interval(
      IntervalMonthDayNanoVector vector, int row, boolean binary, MessageBuffer out) {
    int months = IntervalMonthDayNanoVector.getMonths(vector.getDataBuffer(), row);
    int days = IntervalMonthDayNanoVector.getDays(vector.getDataBuffer(), row);
    long nanos = IntervalMonthDayNanoVector.getNanoseconds(vector.getDataBuffer(), row);
    if (binary) {
      out.int64(micros(nanos));
      out.int32(days);
      out.int32(months);
      return;
    }
    int[] amounts = {months / 12, months % 12, days};
    String[] units = {" year", " mon", " day"};
    String separator = "";
    for (int i = 0; i < amounts.length; i++) {
      if (amounts[i] != 0) {
        out.text(amounts[i] < 0 ? separator.replace("+", "") : separator);
        out.text(amounts[i] + units[i] + (amounts[i] == 1 ? "" : "s"));
        // A positive part that follows a negative one has an explicit sign.
        separator = amounts[i] < 0 ? " +" : " ";
      }
    }
    if (nanos != 0 || separator.isEmpty()) {
      out.text(nanos < 0 ? separator.replace("+", "") + "-" : separator);
      clock(Math.abs(nanos), out);
    }
  }

  private static long micros(long nanos) {
    if (nanos % 1_000 != 0) {
      throw new PgException(
          SqlState.DATETIME_FIELD_OVERFLOW,
          "a value has nanoseconds, which PostgreSQL's binary format cannot hold",
          "Cast the column to TIMESTAMP, TIME or VARCHAR.");
    }
    return nanos / 1_000;
  }

  private static PgException outOfRange() {
    return new PgException(
        SqlState.DATETIME_FIELD_OVERFLOW,
        "a date is outside the range of PostgreSQL's binary format",
        "Cast the column to VARCHAR.");
  }
}
