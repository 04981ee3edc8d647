package dev.weir.engine.dialect.literal;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.syntax.Fragment;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads an interval in the formats of PostgreSQL's manual, section "Interval Input". */
public final class IntervalLiteral {
  private static final int LENGTH_MAX = 256;
  private static final long SECOND = 1_000_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private static final String NUMBER = "[+-]?(?:\\d+\\.?\\d*|\\.\\d+)";
  private static final Pattern PART =
      Pattern.compile(
          "\\G[\\s,@]*(?:(?<ago>ago\\b)|(?<yearSign>[+-]?)(?<years>\\d+)-(?<months>1[01]|0?\\d)\\b"
              + "|(?<timeSign>[+-]?)(?<time>\\d+:[0-5]?\\d(?::[0-5]?\\d)?(?:\\.\\d*)?)"
              + "|(?<amount>"
              + NUMBER
              + ")\\s*(?<unit>(?!ago\\b)[a-z]+)?)\\s*");
  private static final Pattern ISO =
      Pattern.compile(
          "p(?=.)(?:(N)y)?(?:(N)m)?(?:(N)w)?(?:(N)d)?(?:t(?:(N)h)?(?:(N)m)?(?:(N)s)?)?"
              .replace("N", NUMBER));
  private static final List<String> ISO_UNITS =
      List.of("year", "month", "week", "day", "hour", "minute", "second");

  /** A field of the type, as in {@code INTERVAL DAY TO SECOND}. */
  public enum Field {
    YEAR,
    MONTH,
    DAY,
    HOUR,
    MINUTE,
    SECOND
  }

  private final List<String> units = new ArrayList<>();
  private long months;
  private long days;
  private long micros;

  private IntervalLiteral() {}

  public static Fragment parse(String text) {
    return parse(text, Field.SECOND, Field.SECOND);
  }

  /**
   * @param last the unit of a number without one; smaller fields are dropped
   */
  public static Fragment parse(String text, Field first, Field last) {
    IntervalLiteral interval = find(text, first, last);
    if (interval == null) {
      throw LiteralErrors.invalid(
          FunctionException.INVALID_DATETIME_FORMAT,
          "interval",
          text,
          "Write an interval as '1 day 02:30:00' or 'P1DT2H30M'.");
    }
    interval.truncate(last);
    return of(interval.months, interval.days, interval.micros);
  }

  /** Returns the interval as a string that DuckDB can cast; null if the text is not an interval. */
  public static @Nullable String findText(String text) {
    IntervalLiteral interval = find(text, Field.SECOND, Field.SECOND);
    return interval == null ? null : format(interval.months, interval.days, interval.micros);
  }

  private static @Nullable IntervalLiteral find(String text, Field first, Field last) {
    IntervalLiteral interval = new IntervalLiteral();
    boolean valid;
    try {
      valid =
          text.length() <= LENGTH_MAX
              && interval.read(text.strip().toLowerCase(Locale.ROOT), first, last);
    } catch (ArithmeticException overflow) {
      valid = false;
    }
    return valid && interval.months == (int) interval.months && interval.days == (int) interval.days
        ? interval
        : null;
  }

  public static Fragment of(long months, long days, long micros) {
    return Fragment.string(format(months, days, micros)).cast(Fragment.type("INTERVAL"));
  }

  private static String format(long months, long days, long micros) {
    return months + " months " + days + " days " + micros + " microseconds";
  }

  private boolean read(String text, Field first, Field last) {
    Matcher iso = ISO.matcher(text);
    if (iso.matches()) {
      for (int i = 0; i < ISO_UNITS.size(); i++) {
        if (iso.group(i + 1) != null) {
          add(new BigDecimal(iso.group(i + 1)), ISO_UNITS.get(i));
        }
      }
      return true;
    }
    Matcher part = PART.matcher(text);
    boolean ago = false;
    int end = 0;
    while (end < text.length() && part.find()) {
      end = part.end();
      if (part.group("ago") != null) {
        ago = true;
      } else if (part.group("years") != null) {
        add(new BigDecimal(part.group("yearSign") + part.group("years")), "year");
        add(new BigDecimal(part.group("yearSign") + part.group("months")), "month");
      } else if (part.group("time") != null) {
        addTime(
            part.group("timeSign"),
            part.group("time"),
            first == Field.MINUTE && last == Field.SECOND);
      } else {
        // A number without a unit counts days before a time, and the last field at the end.
        String implied = end < text.length() ? "day" : last.name().toLowerCase(Locale.ROOT);
        boolean beforeTime =
            text.substring(end).matches(last == Field.HOUR ? "[+-]?\\d+(:.*)?" : "[+-]?\\d+:.*");
        String unit = part.group("unit");
        if ((unit == null && end < text.length() && !beforeTime)
            || !add(new BigDecimal(part.group("amount")), unit == null ? implied : unit)) {
          return false;
        }
      }
    }
    if (ago) {
      months = -months;
      days = -days;
      micros = Math.negateExact(micros);
    }
    return end == text.length()
        && !units.isEmpty()
        && units.stream().distinct().count() == units.size();
  }

  private void addTime(String sign, String time, boolean minutesFirst) {
    List<String> parts = List.of(time.split(":", -1));
    int skipped = parts.size() == 2 && (minutesFirst || time.contains(".")) ? 1 : 0;
    for (int i = 0; i < parts.size(); i++) {
      add(
          new BigDecimal(sign + parts.get(i)),
          List.of("hour", "minute", "second").get(i + skipped));
    }
  }

  /** Returns false for an unknown unit. */
  private boolean add(BigDecimal amount, String unit) {
    return switch (unit) {
      case "millennium", "millennia", "millenniums", "mil", "mils" -> addYears(amount, 1000);
      case "century", "centuries", "c", "cent" -> addYears(amount, 100);
      case "decade", "decades", "dec", "decs" -> addYears(amount, 10);
      case "year", "years", "y", "yr", "yrs" -> addYears(amount, 1);
      case "month", "months", "mon", "mons" -> {
        months = Math.addExact(months, whole(amount, RoundingMode.DOWN));
        spill(amount.remainder(BigDecimal.ONE).multiply(BigDecimal.valueOf(30)));
        yield units.add("month");
      }
      case "week", "weeks", "w" -> addDays(amount, 7);
      case "day", "days", "d" -> addDays(amount, 1);
      case "hour", "hours", "h", "hr", "hrs" -> addMicros(amount, HOUR);
      case "minute", "minutes", "m", "min", "mins" -> addMicros(amount, MINUTE);
      case "second", "seconds", "s", "sec", "secs" -> addMicros(amount, SECOND);
      case "millisecond", "milliseconds", "ms", "msec", "msecs" -> addMicros(amount, 1000);
      case "microsecond", "microseconds", "us", "usec", "usecs" -> addMicros(amount, 1);
      default -> false;
    };
  }

  private boolean addYears(BigDecimal amount, int years) {
    months =
        Math.addExact(
            months,
            whole(amount.multiply(BigDecimal.valueOf(12L * years)), RoundingMode.HALF_EVEN));
    return units.add(years + " years");
  }

  private boolean addDays(BigDecimal amount, int length) {
    spill(amount.multiply(BigDecimal.valueOf(length)));
    return units.add(length + " days");
  }

  private boolean addMicros(BigDecimal amount, long length) {
    micros =
        Math.addExact(
            micros, whole(amount.multiply(BigDecimal.valueOf(length)), RoundingMode.HALF_DOWN));
    return units.add(length + " microseconds");
  }

  /** Adds days, and their fraction as time. */
  private void spill(BigDecimal amount) {
    days = Math.addExact(days, whole(amount, RoundingMode.DOWN));
    BigDecimal fraction = amount.remainder(BigDecimal.ONE).multiply(BigDecimal.valueOf(DAY));
    micros = Math.addExact(micros, whole(fraction, RoundingMode.HALF_DOWN));
  }

  private static long whole(BigDecimal amount, RoundingMode mode) {
    return amount.setScale(0, mode).longValueExact();
  }

  private void truncate(Field last) {
    months -= last == Field.YEAR ? months % 12 : 0;
    days = last == Field.YEAR || last == Field.MONTH ? 0 : days;
    micros -=
        switch (last) {
          case YEAR, MONTH, DAY -> micros;
          case HOUR -> micros % HOUR;
          case MINUTE -> micros % MINUTE;
          case SECOND -> 0;
        };
  }
}
