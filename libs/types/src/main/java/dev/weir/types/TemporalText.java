package dev.weir.types;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Parses dates and times in the forms of ISO 8601 and as DuckDB, PostgreSQL, its drivers and Trino
 * print them. A {@code DateTimeFormatter} with these options costs more than the rest of a row.
 */
public final class TemporalText {
  private static final int YEAR_DIGITS_MIN = 4;
  private static final int YEAR_DIGITS_MAX = 7;
  private static final int NANO_DIGITS = 9;
  private static final long NANOS_PER_DAY = Duration.ofDays(1).toNanos();

  private final String text;
  private int position;
  private boolean wellFormed = true;

  /** A date with its time, which defaults to midnight, and its offset if it has one. */
  public record DateTime(LocalDateTime local, @Nullable ZoneOffset offset) {
    /** Returns the value with its offset, which defaults to UTC. */
    public OffsetDateTime withOffset() {
      return local.atOffset(offset == null ? ZoneOffset.UTC : offset);
    }

    /** Returns the instant. As in DuckDB, a local time that occurs twice is the later instant. */
    public Instant toInstant(ZoneId defaultZone) {
      return local
          .atZone(offset == null ? defaultZone : offset)
          .withLaterOffsetAtOverlap()
          .toInstant();
    }
  }

  private TemporalText(String text) {
    this.text = text;
  }

  /**
   * Parses a date or timestamp; empty if the string has another form.
   *
   * @throws DateTimeException if the date or offset does not exist
   */
  public static Optional<DateTime> find(String text) {
    return new TemporalText(text).dateTime();
  }

  /** Like {@link #find}, but also throws if the string has another form. */
  public static DateTime parse(String text) {
    return find(text).orElseThrow(() -> new DateTimeException("not a date or timestamp"));
  }

  /** Parses a time of day up to {@code 24:00:00}; empty if the string is not one. */
  public static OptionalLong findNanoOfDay(String text) {
    TemporalText parser = new TemporalText(text);
    long nanos = parser.time();
    return parser.isComplete() && nanos <= NANOS_PER_DAY
        ? OptionalLong.of(nanos)
        : OptionalLong.empty();
  }

  private Optional<DateTime> dateTime() {
    int sign = accept('+') || !accept('-') ? 1 : -1;
    int year = sign * number(YEAR_DIGITS_MIN, YEAR_DIGITS_MAX);
    require(accept('-'));
    int month = number(1, 2);
    require(accept('-'));
    int day = number(1, 2);
    // DuckDB writes the era after the date, pgjdbc before the offset, and PostgreSQL at the end.
    boolean beforeChrist = accept(" (BC)");
    long nanos = isDigit(position + 1) && (accept('T') || accept(' ')) ? time() : 0;
    beforeChrist = beforeChrist || accept(" BC");
    ZoneOffset offset = position < text.length() ? offset() : null;
    beforeChrist = beforeChrist || accept(" BC");
    if (!isComplete() || nanos >= NANOS_PER_DAY || (beforeChrist && year <= 0)) {
      return Optional.empty();
    }
    LocalDate date = LocalDate.of(beforeChrist ? 1 - year : year, month, day);
    return Optional.of(new DateTime(date.atTime(LocalTime.ofNanoOfDay(nanos)), offset));
  }

  private long time() {
    int hour = number(2, 2);
    require(accept(':'));
    int minute = number(2, 2);
    boolean hasSecond = accept(':');
    int second = hasSecond ? number(2, 2) : 0;
    require(minute < 60 && second < 60);
    long seconds = hour * 3_600L + minute * 60L + second;
    return seconds * TimeScale.NANOS_PER_SECOND + (hasSecond && accept('.') ? nanos() : 0);
  }

  private int nanos() {
    int start = position;
    int nanos = number(1, NANO_DIGITS);
    for (int digits = position - start; digits < NANO_DIGITS; digits++) {
      nanos *= 10;
    }
    // Trino prints picoseconds.
    require(number(0, 3) == 0);
    return nanos;
  }

  private @Nullable ZoneOffset offset() {
    if (accept('Z') || accept(" Z") || accept(" UTC")) {
      return ZoneOffset.UTC;
    }
    // In 2026-01-31-10, the last number is more probably an hour than an offset.
    boolean hasTime = text.lastIndexOf(':', position) >= 0;
    int sign = (hasTime && accept('-')) || accept(" -") ? -1 : 1;
    if (sign > 0 && !accept('+') && !accept(" +")) {
      return null;
    }
    int hours = number(2, 2);
    int minutes = accept(':') || isDigit(position) ? number(2, 2) : 0;
    int seconds = accept(':') ? number(2, 2) : 0;
    return wellFormed
        ? ZoneOffset.ofHoursMinutesSeconds(sign * hours, sign * minutes, sign * seconds)
        : null;
  }

  private int number(int digitsMin, int digitsMax) {
    int start = position;
    int value = 0;
    while (position - start < digitsMax && isDigit(position)) {
      value = value * 10 + text.charAt(position++) - '0';
    }
    require(position - start >= digitsMin);
    return value;
  }

  private boolean isDigit(int index) {
    return index < text.length() && text.charAt(index) >= '0' && text.charAt(index) <= '9';
  }

  private boolean accept(char expected) {
    boolean found = position < text.length() && text.charAt(position) == expected;
    position += found ? 1 : 0;
    return found;
  }

  private boolean accept(String expected) {
    boolean found = text.startsWith(expected, position);
    position += found ? expected.length() : 0;
    return found;
  }

  private void require(boolean condition) {
    wellFormed &= condition;
  }

  private boolean isComplete() {
    return wellFormed && position == text.length();
  }
}
