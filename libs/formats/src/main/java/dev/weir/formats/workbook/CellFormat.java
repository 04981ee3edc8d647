package dev.weir.formats.workbook;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Locale;
import java.util.regex.Pattern;

/** The interpretation of a numeric workbook cell, as determined by its number format. */
public enum CellFormat {
  NUMBER,
  DATE,
  DATE_TIME,
  /** A time of day. A value of one day or more is read as a duration or a timestamp. */
  TIME,
  /** A built-in format that is a date in some locales and a time in others. */
  DATE_OR_TIME,
  DURATION;

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * Excel's 1900 date system includes a nonexistent 29 February 1900, so earlier serial numbers are
   * off by one day.
   */
  private static final int FIRST_CORRECT_DAY = 61;

  /** In a time format, a value below this many days is elapsed time, not a date in 1900. */
  private static final int ELAPSED_DAYS_MAX = 366;

  /** Serial number of 1 January 10000. Spreadsheets do not display larger values as dates. */
  private static final BigDecimal SERIAL_MAX = BigDecimal.valueOf(2_958_466);

  /**
   * Matches the parts of a format code to ignore: quoted and escaped literals, padding, colors,
   * conditions and locales.
   */
  private static final Pattern DECORATION =
      Pattern.compile("\"[^\"]*\"|\\\\.|_.|\\*.|\\[(?![hms]+\\])[^\\]]*\\]");

  /** The built-in formats of ECMA-376 part 1, 18.8.30, including the East Asian and Thai ones. */
  static CellFormat builtIn(String id) {
    return switch (id.matches("[0-9]{1,3}") ? Integer.parseInt(id) : 0) {
      case 14, 15, 16, 17, 27, 28, 29, 30, 31, 36, 50, 51, 54, 57, 58, 71, 72, 73, 74, 81 -> DATE;
      case 22, 77 -> DATE_TIME;
      case 18, 19, 20, 21, 32, 33, 45, 47, 75, 76, 78, 80 -> TIME;
      case 34, 35, 52, 53, 55, 56 -> DATE_OR_TIME;
      case 46, 79 -> DURATION;
      default -> NUMBER;
    };
  }

  /** Classifies a custom format code, such as {@code yyyy-mm-dd}. */
  static CellFormat ofCode(String code) {
    String symbols = DECORATION.matcher(code.toLowerCase(Locale.ROOT)).replaceAll("");
    if (symbols.contains("[")) {
      return DURATION;
    }
    boolean time = symbols.contains("h") || symbols.contains("s");
    if (symbols.contains("y") || symbols.contains("d")) {
      return time ? DATE_TIME : DATE;
    }
    if (time) {
      return TIME;
    }
    return symbols.contains("m") ? DATE : NUMBER;
  }

  /** Returns whether the value is displayed as a plain number in this format. */
  public boolean isNumber(BigDecimal number) {
    return this == NUMBER || number.abs().compareTo(SERIAL_MAX) >= 0;
  }

  /** Formats the value as a plain number, in ISO 8601, or as {@code hours:minutes:seconds}. */
  public String render(BigDecimal number, boolean date1904) {
    if (isNumber(number)) {
      BigDecimal bare = number.stripTrailingZeros();
      return Math.abs(bare.scale()) < 30 ? bare.toPlainString() : bare.toString();
    }
    long millis =
        number
            .multiply(BigDecimal.valueOf(DAY_MILLIS))
            .setScale(0, RoundingMode.HALF_UP)
            .longValue();
    long days = Math.floorDiv(millis, DAY_MILLIS);
    if (this == DURATION
        || (this == TIME && days < ELAPSED_DAYS_MAX)
        || (this == DATE_OR_TIME && days == 0)) {
      return (millis < 0 ? "-" : "") + clock(Math.abs(millis));
    }
    long ofDay = Math.floorMod(millis, DAY_MILLIS);
    String date = date(days, date1904).toString();
    return this == DATE_TIME || this == TIME || ofDay != 0 ? date + " " + clock(ofDay) : date;
  }

  private static LocalDate date(long days, boolean date1904) {
    if (date1904) {
      return LocalDate.of(1904, 1, 1).plusDays(days);
    }
    return LocalDate.of(1899, 12, days >= 0 && days < FIRST_CORRECT_DAY ? 31 : 30).plusDays(days);
  }

  private static String clock(long millis) {
    Duration time = Duration.ofMillis(millis);
    String clock =
        String.format(
            Locale.ROOT,
            "%02d:%02d:%02d",
            time.toHours(),
            time.toMinutesPart(),
            time.toSecondsPart());
    return time.toMillisPart() == 0
        ? clock
        : String.format(Locale.ROOT, "%s.%03d", clock, time.toMillisPart());
  }
}
