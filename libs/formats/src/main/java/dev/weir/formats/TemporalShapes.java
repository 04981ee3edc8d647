package dev.weir.formats;

import dev.weir.formats.source.ByteSearch;
import dev.weir.formats.value.ParsedDateTime;
import java.time.Month;
import java.time.Year;

/** Recognizes the ISO 8601 values that {@link ParsedDateTime} and DuckDB read alike. */
final class TemporalShapes {
  private static final int DATE_LENGTH = 10;
  private static final int TIMESTAMP_LENGTH = 19;
  private static final int FRACTION_DIGITS_MAX = 6;
  private static final int OFFSET_HOURS_MAX = 14;

  /** Exceeds the range of every field. */
  private static final int INVALID = 100;

  private TemporalShapes() {}

  /** Returns the {@link ValueTraits} shape of a value that starts with a four-digit year. */
  static int of(byte[] bytes, int from, int to) {
    if (to - from < DATE_LENGTH || !isDate(bytes, from)) {
      return ValueTraits.TEXT;
    }
    if (to - from == DATE_LENGTH) {
      return ValueTraits.DATE;
    }
    if (to - from < TIMESTAMP_LENGTH || !isTime(bytes, from + DATE_LENGTH)) {
      return ValueTraits.TEXT;
    }
    int at = from + TIMESTAMP_LENGTH;
    if (at < to && bytes[at] == '.') {
      int fraction = at + 1;
      at = ByteSearch.skipDigits(bytes, fraction, to);
      if (at == fraction || at - fraction > FRACTION_DIGITS_MAX) {
        return ValueTraits.TEXT;
      }
    }
    return at == to ? ValueTraits.LOCAL_TIMESTAMP : ofOffset(bytes, at, to - at);
  }

  private static boolean isDate(byte[] bytes, int at) {
    int month = field(bytes, at + 4, '-');
    int day = field(bytes, at + 7, '-');
    if (month < 1 || month > 12 || day < 1) {
      return false;
    }
    return day <= 28
        || day <= Month.of(month).length(Year.isLeap(pair(bytes, at) * 100L + pair(bytes, at + 2)));
  }

  private static boolean isTime(byte[] bytes, int at) {
    return (bytes[at] == ' ' || bytes[at] == 'T')
        && pair(bytes, at + 1) < 24
        && field(bytes, at + 3, ':') < 60
        && field(bytes, at + 6, ':') < 60;
  }

  private static int ofOffset(byte[] bytes, int at, int length) {
    if (length == 1 && bytes[at] == 'Z') {
      return ValueTraits.UTC_TIMESTAMP;
    }
    if ((length != 3 && length != 6) || (bytes[at] != '+' && bytes[at] != '-')) {
      return ValueTraits.TEXT;
    }
    int hours = pair(bytes, at + 1);
    int minutes = length == 3 ? 0 : field(bytes, at + 3, ':');
    if (hours > OFFSET_HOURS_MAX || minutes >= 60) {
      return ValueTraits.TEXT;
    }
    return hours + minutes == 0 ? ValueTraits.UTC_TIMESTAMP : ValueTraits.OFFSET_TIMESTAMP;
  }

  private static int field(byte[] bytes, int at, char separator) {
    return bytes[at] == separator ? pair(bytes, at + 1) : INVALID;
  }

  private static int pair(byte[] bytes, int at) {
    char tens = (char) (bytes[at] - '0');
    char ones = (char) (bytes[at + 1] - '0');
    return tens > 9 || ones > 9 ? INVALID : tens * 10 + ones;
  }
}
