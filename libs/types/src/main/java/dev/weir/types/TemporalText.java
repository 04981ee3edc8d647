package dev.weir.types;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.apache.iceberg.types.Type;

/**
 * Parses dates and times in the forms of ISO 8601 and of PostgreSQL's output. A {@code
 * DateTimeFormatter} with these options costs more than the rest of a row. Not thread-safe.
 */
final class TemporalText {
  private static final int YEAR_DIGITS_MIN = 4;
  private static final int YEAR_DIGITS_MAX = 7;
  private static final int NANO_DIGITS = 9;
  private static final String BEFORE_CHRIST = " BC";

  private final String text;
  private final Type type;
  private int position;

  private TemporalText(String text, Type type) {
    this.text = text;
    this.type = type;
  }

  /**
   * Parses a date with an optional time and offset, which default to midnight and UTC.
   *
   * @param type the column's type, for error messages
   */
  static OffsetDateTime parseDateTime(String text, Type type) {
    try {
      return new TemporalText(text, type).dateTime();
    } catch (DateTimeException invalid) {
      throw InvalidValueException.mismatch(text, type);
    }
  }

  /** Parses a time of day. {@code 24:00:00} is not a {@link LocalTime}, and is not accepted. */
  static LocalTime parseTime(String text, Type type) {
    try {
      TemporalText parser = new TemporalText(text, type);
      LocalTime time = parser.time();
      parser.require(parser.position == text.length());
      return time;
    } catch (DateTimeException invalid) {
      throw InvalidValueException.mismatch(text, type);
    }
  }

  private OffsetDateTime dateTime() {
    boolean beforeChrist = text.endsWith(BEFORE_CHRIST);
    int end = text.length() - (beforeChrist ? BEFORE_CHRIST.length() : 0);
    LocalDate date = date(beforeChrist);
    LocalTime time = LocalTime.MIDNIGHT;
    ZoneOffset offset = ZoneOffset.UTC;
    if (position < end) {
      require(accept('T') || accept(' '));
      time = time();
      if (position < end && !accept('Z')) {
        offset = offset();
      }
    }
    require(position == end);
    return OffsetDateTime.of(date, time, offset);
  }

  private LocalDate date(boolean beforeChrist) {
    int sign = accept('+') || !accept('-') ? 1 : -1;
    int year = sign * number(YEAR_DIGITS_MIN, YEAR_DIGITS_MAX);
    require(accept('-') && (!beforeChrist || year > 0));
    int month = number(2, 2);
    require(accept('-'));
    return LocalDate.of(beforeChrist ? 1 - year : year, month, number(2, 2));
  }

  private LocalTime time() {
    int hour = number(2, 2);
    require(accept(':'));
    int minute = number(2, 2);
    if (!accept(':')) {
      return LocalTime.of(hour, minute);
    }
    int second = number(2, 2);
    return LocalTime.of(hour, minute, second, accept('.') ? nanos() : 0);
  }

  private int nanos() {
    int start = position;
    int nanos = number(1, NANO_DIGITS);
    for (int digits = position - start; digits < NANO_DIGITS; digits++) {
      nanos *= 10;
    }
    return nanos;
  }

  private ZoneOffset offset() {
    int sign = accept('-') ? -1 : 1;
    require(sign < 0 || accept('+'));
    int hours = number(2, 2);
    int minutes = accept(':') || atDigit() ? number(2, 2) : 0;
    int seconds = accept(':') ? number(2, 2) : 0;
    return ZoneOffset.ofHoursMinutesSeconds(sign * hours, sign * minutes, sign * seconds);
  }

  private int number(int digitsMin, int digitsMax) {
    int start = position;
    int value = 0;
    while (position - start < digitsMax && atDigit()) {
      value = value * 10 + text.charAt(position++) - '0';
    }
    require(position - start >= digitsMin);
    return value;
  }

  private boolean atDigit() {
    return position < text.length() && text.charAt(position) >= '0' && text.charAt(position) <= '9';
  }

  private boolean accept(char expected) {
    boolean found = position < text.length() && text.charAt(position) == expected;
    position += found ? 1 : 0;
    return found;
  }

  private void require(boolean valid) {
    if (!valid) {
      throw InvalidValueException.mismatch(text, type);
    }
  }
}
