package dev.weir.formats.value;

import dev.weir.types.TemporalText;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A date, a time or both, parsed from one of the common notations.
 *
 * @param date null if there is only a time
 * @param time {@code HH:MM:SS} with up to six fractional digits; null if there is only a date
 * @param zone the offset as {@code +HH:MM}; null if the value has none
 */
public record ParsedDateTime(
    @Nullable LocalDate date, @Nullable String time, @Nullable String zone) {
  private static final String MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec";
  private static final int PIVOT = 69;
  private static final int MICROS = 6;

  private static final Pattern TIME =
      Pattern.compile(
          "(\\d{1,2}):(\\d{2})(?::(\\d{2})(?:[.,](\\d{1,9}))?)?(?: ?([AaPp])\\.?[Mm]\\.?)?"
              + "(?: ?(Z|z|UTC|GMT|[-+]\\d{2}(?::?\\d{2})?))?");

  private static final Pattern DATE =
      Pattern.compile(
          "(\\d{1,7})([-/.])(\\d{1,2}|[A-Za-z]{3,9})\\2(\\d{1,4})"
              + "|(\\d{1,2})\\.? ([A-Za-z]{3,9})\\.?,? (\\d{4})"
              + "|([A-Za-z]{3,9})\\.? (\\d{1,2}),? (\\d{4})");

  /**
   * Parses {@code text} with the given date order. Returns null if it is not a valid date or time.
   */
  public static @Nullable ParsedDateTime parse(String text, DateOrder order) {
    if (text.length() < 4 || text.length() > 48) {
      return null;
    }
    int colon = text.indexOf(':');
    if (colon < 0) {
      LocalDate date = date(text, order);
      return date == null ? null : new ParsedDateTime(date, null, null);
    }
    int split = Math.max(text.lastIndexOf(' ', colon), text.lastIndexOf('T', colon));
    Matcher time = TIME.matcher(text.substring(split + 1));
    if (!time.matches()) {
      return null;
    }
    String clock = clock(time);
    LocalDate date =
        split < 0 ? null : date(text.substring(0, split).replaceFirst(",? *$", ""), order);
    if (clock == null || split >= 0 && date == null) {
      return null;
    }
    return new ParsedDateTime(date, clock, zone(time.group(6)));
  }

  /** Parses the forms that only databases print, such as a year with a sign or an era. */
  public static @Nullable ParsedDateTime parsePrinted(String text) {
    try {
      TemporalText.DateTime parsed = TemporalText.parse(text);
      return new ParsedDateTime(
          parsed.local().toLocalDate(),
          DateTimeFormatter.ISO_LOCAL_TIME.format(parsed.local().truncatedTo(ChronoUnit.MICROS)),
          parsed.offset() == null ? null : parsed.offset().getId());
    } catch (DateTimeException invalid) {
      return null;
    }
  }

  /** Returns whether {@code text} is a date or time in any date order. */
  public static boolean isDateTime(String text) {
    for (DateOrder order : DateOrder.values()) {
      if (parse(text, order) != null) {
        return true;
      }
    }
    return false;
  }

  private static @Nullable String clock(Matcher time) {
    int hour = Integer.parseInt(time.group(1));
    String amPm = time.group(5);
    if (amPm != null) {
      if (hour < 1 || hour > 12) {
        return null;
      }
      hour = hour % 12 + (amPm.equalsIgnoreCase("p") ? 12 : 0);
    }
    int minute = Integer.parseInt(time.group(2));
    int second = time.group(3) == null ? 0 : Integer.parseInt(time.group(3));
    if (hour > 23 || minute > 59 || second > 59) {
      return null;
    }
    String fraction = time.group(4) == null ? "" : time.group(4);
    String clock = twoDigits(hour) + ":" + twoDigits(minute) + ":" + twoDigits(second);
    // Truncate instead of rounding, so that the last instant of a year stays in that year.
    return fraction.isEmpty()
        ? clock
        : clock + "." + fraction.substring(0, Math.min(MICROS, fraction.length()));
  }

  private static String twoDigits(int number) {
    return number < 10 ? "0" + number : Integer.toString(number);
  }

  private static @Nullable String zone(@Nullable String text) {
    if (text == null) {
      return null;
    }
    if (Character.isLetter(text.charAt(0))) {
      return "+00:00";
    }
    String digits = text.replace(":", "");
    return digits.substring(0, 3) + ":" + (digits.length() > 3 ? digits.substring(3) : "00");
  }

  private static @Nullable LocalDate date(String text, DateOrder order) {
    Matcher parts = DATE.matcher(text);
    if (!parts.matches()) {
      return null;
    }
    try {
      if (parts.group(5) != null) {
        return of(parts.group(7), month(parts.group(6)), parts.group(5));
      }
      if (parts.group(8) != null) {
        return of(parts.group(10), month(parts.group(8)), parts.group(9));
      }
      return ordered(parts.group(1), parts.group(3), parts.group(4), parts.group(2), order);
    } catch (DateTimeException | NumberFormatException noDate) {
      return null;
    }
  }

  private static @Nullable LocalDate ordered(
      String first, String second, String third, String separator, DateOrder order) {
    boolean named = Character.isLetter(second.charAt(0));
    if (first.length() > 2) {
      return order == DateOrder.YMD && third.length() <= 2
          ? of(first, named ? month(second) : Integer.parseInt(second), third)
          : null;
    }
    if (named) {
      return third.length() == 3 ? null : of(third, month(second), first);
    }
    // The year needs two or four digits. Dates separated by points always have the day first.
    boolean possible = third.length() != 3 && third.length() != 1;
    return switch (order) {
      case YMD -> null;
      case DMY -> possible ? of(third, Integer.parseInt(second), first) : null;
      case MDY ->
          possible && !separator.equals(".") ? of(third, Integer.parseInt(first), second) : null;
    };
  }

  private static LocalDate of(String year, int month, String day) {
    int number = Integer.parseInt(year);
    int full = year.length() > 2 ? number : number + (number < PIVOT ? 2000 : 1900);
    return LocalDate.of(full, month, Integer.parseInt(day));
  }

  private static int month(String name) {
    int at = List.of(MONTHS.split(" ")).indexOf(name.substring(0, 3).toLowerCase(Locale.ROOT));
    if (at < 0) {
      throw new DateTimeException(name);
    }
    return at + 1;
  }
}
