package dev.weir.engine.dialect.literal;

import dev.weir.engine.analyzer.syntax.Fragment;
import java.time.Duration;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts a date, time or timestamp that PostgreSQL reads with {@code DateStyle = ISO, MDY} to the
 * ISO format. DuckDB would read {@code 01/02/03} as a date of the year 1, and {@code PST} with
 * daylight saving time. Any other text is left for DuckDB to read or refuse.
 */
public final class DateTimeLiteral {
  private static final int LENGTH_MAX = 128;
  private static final String MONTH_NAME = "(?<month>[a-z]{3,9})";
  private static final String REST = "(?<rest>(?:[\\st].*)?)";
  private static final List<Pattern> DATES =
      List.of(
          date("(?<year>\\d{4})(?<month>\\d\\d)(?<day>\\d\\d)"),
          date("(?<month>\\d\\d?)[-/.](?<day>\\d\\d?)[-/.](?<year>\\d{4}|\\d\\d?)"),
          date("(?<year>\\d{4})[-\\s]" + MONTH_NAME + "[-\\s](?<day>\\d\\d?)"),
          date("(?<day>\\d\\d?)[-\\s]" + MONTH_NAME + "[-\\s](?<year>\\d{4}|\\d\\d)"),
          date(
              "(?:[a-z]{3,9},?\\s)?"
                  + MONTH_NAME
                  + "[-\\s](?<day>\\d\\d?),?[-\\s](?<year>\\d{4}|\\d\\d)"));
  private static final Pattern MERIDIEM =
      Pattern.compile("(?i)\\b(1[0-2]|0?\\d)(:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?)\\s*([ap])m\\b");
  private static final Pattern ZONE =
      Pattern.compile("(?i)(?<=\\d)\\s+([a-z]{3,5}(?:[+-][\\d:]+)?)$");

  private static final Pattern LONG_FRACTION =
      Pattern.compile("\\b([01]?\\d|2[0-3]):([0-5]\\d):([0-5]\\d)(\\.\\d{6}[5-9]\\d*)");

  private DateTimeLiteral() {}

  /**
   * Returns whether a text of any type is a date or time that DuckDB reads differently. Plain
   * digits are more often a key, and DuckDB refuses them as a date.
   */
  public static boolean needsRewrite(String text) {
    if (text.length() > LENGTH_MAX || text.matches("\\d*")) {
      return false;
    }
    Matcher zone = ZONE.matcher(text);
    if (zone.find() && !zone.group(1).matches("(?i)UTC|GMT")) {
      return TimeZones.isFixed(zone.group(1));
    }
    return text.matches("(?i)now|today|tomorrow|yesterday")
        || !rounded(meridiem(isoDate(text))).equals(text);
  }

  /**
   * Returns the operand for a cast.
   *
   * @param type PostgreSQL's internal name
   */
  public static Fragment rewrite(String text, String type) {
    Fragment today = Fragment.call("current_date");
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "now" -> Fragment.call("now");
      case "today" -> today;
      case "tomorrow" -> Fragment.infix(today, "+", Fragment.integer(1));
      case "yesterday" -> Fragment.infix(today, "-", Fragment.integer(1));
      case "allballs" -> Fragment.string("00:00:00");
      default ->
          Fragment.string(
              text.length() > LENGTH_MAX
                  ? text
                  : zone(rounded(meridiem(isoDate(text.strip()))), type));
    };
  }

  private static Pattern date(String pattern) {
    return Pattern.compile(pattern + REST, Pattern.CASE_INSENSITIVE);
  }

  private static String isoDate(String text) {
    for (Pattern pattern : DATES) {
      Matcher date = pattern.matcher(text);
      if (date.matches()) {
        int year = Integer.parseInt(date.group("year"));
        year += date.group("year").length() > 2 ? 0 : year < 70 ? 2000 : 1900;
        int day = Integer.parseInt(date.group("day"));
        return String.format(
            Locale.ROOT,
            "%04d-%02d-%02d%s",
            year,
            month(date.group("month")),
            day,
            date.group("rest"));
      }
    }
    return text;
  }

  /** Returns 0, which DuckDB refuses, for an unknown name. */
  private static int month(String written) {
    for (Month month : Month.values()) {
      if (month.name().startsWith(written.toUpperCase(Locale.ROOT))) {
        return month.getValue();
      }
    }
    return Character.isDigit(written.charAt(0)) ? Integer.parseInt(written) : 0;
  }

  private static String meridiem(String text) {
    return MERIDIEM
        .matcher(text)
        .replaceFirst(
            time -> {
              int hour =
                  Integer.parseInt(time.group(1)) % 12
                      + (time.group(3).equalsIgnoreCase("p") ? 12 : 0);
              return String.format(Locale.ROOT, "%02d%s", hour, time.group(2));
            });
  }

  /** DuckDB cuts off a fraction of a microsecond. It reads 24:00:00 as the end of the day. */
  private static String rounded(String text) {
    return LONG_FRACTION
        .matcher(text)
        .replaceFirst(
            time -> {
              Duration sum =
                  Duration.ofHours(Long.parseLong(time.group(1)))
                      .plusMinutes(Long.parseLong(time.group(2)))
                      .plusSeconds(Long.parseLong(time.group(3)))
                      .plusNanos(1000 * (long) Math.rint(Double.parseDouble(time.group(4)) * 1e6));
              return String.format(
                  Locale.ROOT,
                  "%02d:%02d:%02d.%06d",
                  sum.toHours(),
                  sum.toMinutesPart(),
                  sum.toSecondsPart(),
                  sum.toNanosPart() / 1000);
            });
  }

  private static String zone(String text, String type) {
    Matcher zone = ZONE.matcher(text);
    if (!zone.find()) {
      return text;
    }
    Integer seconds = TimeZones.findOffset(zone.group(1));
    if (seconds == null) {
      return text;
    }
    String local = text.substring(0, zone.start());
    if (!type.endsWith("tz")) {
      return local;
    }
    // DuckDB accepts an offset only after seconds.
    local +=
        !local.contains(":")
            ? " 00:00:00"
            : local.indexOf(':') == local.lastIndexOf(':') ? ":00" : "";
    int minutes = Math.abs(seconds) / 60;
    return String.format(
        Locale.ROOT, "%s%s%02d:%02d", local, seconds < 0 ? "-" : "+", minutes / 60, minutes % 60);
  }
}
