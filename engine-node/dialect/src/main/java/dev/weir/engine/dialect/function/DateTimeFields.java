package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.DATETIME_OVERFLOW;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_DATETIME_FORMAT;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_OFFSET;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.JulianFields;

/**
 * The fields that {@link DateTimeReader} has read, and the date and time that they denote. As in
 * PostgreSQL, a field that is zero counts as absent. Not thread-safe.
 */
final class DateTimeFields {
  private static final int YEAR_MIN = -4713;
  private static final int YEAR_MAX = 5_874_897;
  private static final int OFFSET_HOURS_MAX = 15;

  /** The fields. A weekday counts from 1 for Sunday. */
  enum Slot {
    CENTURY,
    YEAR,
    BC,
    MONTH,
    WEEK,
    WEEK_OF_MONTH,
    DAY_OF_YEAR,
    DAY,
    WEEKDAY,
    JULIAN_DAY,
    HOUR,
    PM,
    MINUTE,
    SECOND,
    SECOND_OF_DAY,
    MILLISECOND,
    MICROSECOND,
    OFFSET_HOURS,
    OFFSET_MINUTES
  }

  private static final int SLOTS = Slot.values().length;

  boolean iso;
  boolean twelveHours;
  int yearDigits;
  int precision = 6;

  /** Zero if the string has no offset. */
  int offsetSign;

  private final String input;
  private final long[] values = new long[SLOTS];

  DateTimeFields(String input) {
    this.input = input;
  }

  /** Sets a field, and returns false if it already has another value. */
  @SuppressWarnings("EnumOrdinal") // An EnumMap would box the fields of every row.
  boolean set(Slot slot, long value) {
    long previous = get(slot);
    values[slot.ordinal()] = value;
    return previous == 0 || previous == value;
  }

  @SuppressWarnings("EnumOrdinal")
  private long get(Slot slot) {
    return values[slot.ordinal()];
  }

  private long getOr(Slot slot, long fallback) {
    return get(slot) == 0 ? fallback : get(slot);
  }

  long epochDay() {
    var unused = microOfDay();
    return date().toEpochDay();
  }

  long epochMicros(String sessionZone) {
    long unit = Math.powExact(10L, 6 - precision);
    long micros = (microOfDay() + unit / 2) / unit * unit;
    return Timestamps.toMicros(
        date().atStartOfDay().plus(micros, ChronoUnit.MICROS), zone(sessionZone));
  }

  private ZoneId zone(String sessionZone) {
    if (offsetSign == 0) {
      return Timestamps.sessionZone(sessionZone);
    }
    long hours = get(Slot.OFFSET_HOURS);
    long minutes = get(Slot.OFFSET_MINUTES);
    if (hours < 0 || hours > OFFSET_HOURS_MAX || minutes < 0 || minutes > 59) {
      throw new FunctionException(
          INVALID_OFFSET, "time zone displacement out of range: " + quote(input));
    }
    return ZoneOffset.ofHoursMinutes(offsetSign * (int) hours, offsetSign * (int) minutes);
  }

  private long microOfDay() {
    long seconds = get(Slot.SECOND_OF_DAY);
    long hour = getOr(Slot.HOUR, seconds / 3600);
    if (twelveHours) {
      if (hour < 1 || hour > 12) {
        throw new FunctionException(
            INVALID_DATETIME_FORMAT,
            "hour \"" + hour + "\" is invalid for the 12-hour clock",
            "Use the 24-hour clock, or give an hour between 1 and 12.");
      }
      hour = hour % 12 + get(Slot.PM) * 12;
    }
    long minute = within(getOr(Slot.MINUTE, seconds / 60 % 60), 0, 59);
    long second = within(getOr(Slot.SECOND, seconds % 60), 0, 59);
    long micros = within(get(Slot.MILLISECOND) * 1000 + get(Slot.MICROSECOND), 0, 999_999);
    return ((within(hour, 0, 23) * 60 + minute) * 60 + second) * Timestamps.MICROS_PER_SECOND
        + micros;
  }

  private LocalDate date() {
    LocalDate base = LocalDate.of((int) within(year(), YEAR_MIN, YEAR_MAX), 1, 1);
    if (get(Slot.JULIAN_DAY) != 0) {
      base = base.with(JulianFields.JULIAN_DAY, within(get(Slot.JULIAN_DAY), 0, Integer.MAX_VALUE));
    }
    long dayOfYear = get(Slot.DAY_OF_YEAR);
    if (get(Slot.WEEK) != 0) {
      long days = (within(get(Slot.WEEK), -999, 999) - 1) * 7;
      if (iso) {
        base = firstIsoDay(base).plusDays(days + (getOr(Slot.WEEKDAY, 2) + 5) % 7);
      } else {
        dayOfYear = days + 1;
      }
    }
    long month = getOr(Slot.MONTH, base.getMonthValue());
    long day =
        get(Slot.WEEK_OF_MONTH) == 0
            ? getOr(Slot.DAY, base.getDayOfMonth())
            : (get(Slot.WEEK_OF_MONTH) - 1) * 7 + 1;
    if (dayOfYear != 0 && (month <= 1 || day <= 1)) {
      if (base.getYear() == 0 && get(Slot.BC) == 0) {
        throw new FunctionException(
            INVALID_DATETIME_FORMAT, "cannot calculate day of year without year information");
      }
      if (iso) {
        return firstIsoDay(base).plusDays(within(dayOfYear, -9999, 9999) - 1);
      }
      LocalDate counted = base.withDayOfYear((int) within(dayOfYear, 1, base.lengthOfYear()));
      month = month <= 1 ? counted.getMonthValue() : month;
      day = day <= 1 ? counted.getDayOfMonth() : day;
    }
    LocalDate first = LocalDate.of(base.getYear(), (int) within(month, 1, 12), 1);
    return first.withDayOfMonth((int) within(day, 1, first.lengthOfMonth()));
  }

  /** Returns the proleptic year, in which 0 is 1 BC. */
  private long year() {
    long sign = get(Slot.BC) == 0 ? 1 : -1;
    long year = get(Slot.YEAR);
    long century = get(Slot.CENTURY) * sign;
    if (century == 0 || (year != 0 && yearDigits > 2)) {
      return year * sign < 0 ? year * sign + 1 : year * sign;
    }
    if (year == 0) {
      return (century > 0 ? century - 1 : century) * 100 + 1;
    }
    long ofCentury = year % 100 == 0 ? 100 : year % 100;
    return century > 0 ? (century - 1) * 100 + ofCentury : (century + 1) * 100 - ofCentury + 1;
  }

  private static LocalDate firstIsoDay(LocalDate inYear) {
    return inYear.withDayOfYear(4).with(DayOfWeek.MONDAY);
  }

  private long within(long value, long min, long max) {
    if (value < min || value > max) {
      throw outOfRange();
    }
    return value;
  }

  FunctionException outOfRange() {
    return new FunctionException(
        DATETIME_OVERFLOW, "date/time field value out of range: " + quote(input));
  }
}
