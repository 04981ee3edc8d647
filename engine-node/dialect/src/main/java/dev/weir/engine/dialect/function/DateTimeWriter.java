package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_DATETIME_FORMAT;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.dialect.function.DateTimeTemplate.Field;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.IsoFields;
import java.time.temporal.JulianFields;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's {@code to_char} of a timestamp or an interval. Not thread-safe. */
final class DateTimeWriter {
  private static final int NAME_WIDTH = 9;

  /** Null for an interval, whose fields are negative if it is. */
  private final @Nullable LocalDate date;

  private final long year;
  private final long month;
  private final long day;
  private final long microOfDay;
  private final StringBuilder out = new StringBuilder();
  private @Nullable ZoneId zone;
  private long instant;

  private DateTimeWriter(
      @Nullable LocalDate date, long year, long month, long day, long microOfDay) {
    this.date = date;
    this.year = year;
    this.month = month;
    this.day = day;
    this.microOfDay = microOfDay;
  }

  /**
   * @param zoneName the session's time zone; empty for a timestamp without time zone
   */
  static @Nullable String timestamp(long micros, String template, String zoneName) {
    ZoneId zone = zoneName.isEmpty() ? null : Timestamps.sessionZone(zoneName);
    LocalDateTime local =
        Timestamps.toLocal(
            micros, zone == null ? ZoneOffset.UTC : Timestamps.offsetAt(micros, zone));
    DateTimeWriter writer =
        new DateTimeWriter(
            local.toLocalDate(),
            local.getYear(),
            local.getMonthValue(),
            local.getDayOfMonth(),
            local.toLocalTime().toNanoOfDay() / 1_000);
    writer.zone = zone;
    writer.instant = micros;
    return writer.write(template);
  }

  static @Nullable String interval(long months, long days, long micros, String template) {
    return new DateTimeWriter(null, months / 12, months % 12, days, micros).write(template);
  }

  private @Nullable String write(String template) {
    for (DateTimeTemplate.Part part : DateTimeTemplate.of(template).parts()) {
      switch (part) {
        case DateTimeTemplate.Literal literal -> out.append(literal.text());
        case Field field -> writeTime(field);
      }
    }
    return template.isEmpty() ? null : out.toString();
  }

  private void writeTime(Field field) {
    long seconds = microOfDay / Timestamps.MICROS_PER_SECOND;
    long micros = microOfDay % Timestamps.MICROS_PER_SECOND;
    long hour = seconds / 3600;
    switch (field.pattern()) {
      case "HH", "HH12" -> number(field, hour % 12 == 0 ? 12 : hour % 12, hour < 0 ? 3 : 2);
      case "HH24" -> signed(field, hour, 2);
      case "MI" -> signed(field, seconds / 60 % 60, 2);
      case "SS" -> signed(field, seconds % 60, 2);
      case "SSSS", "SSSSS" -> number(field, seconds, 0);
      case "MS" -> fraction(field, micros, 3);
      case "US" -> fraction(field, micros, 6);
      case "FF1", "FF2", "FF3", "FF4", "FF5", "FF6" ->
          fraction(field, micros, field.pattern().charAt(2) - '0');
      case "AM", "PM" -> out.append(field.inCase(hour % 24 >= 12 ? "PM" : "AM"));
      case "A.M.", "P.M." -> out.append(field.inCase(hour % 24 >= 12 ? "P.M." : "A.M."));
      case "TZ", "TZH", "TZM", "OF" -> writeZone(field);
      case "FX" -> {}
      default -> writeDate(field);
    }
  }

  private void writeDate(Field field) {
    switch (field.pattern()) {
      case "YYYY", "YYY", "YY", "Y" -> year(field, year);
      case "IYYY", "IYY", "IY", "I" -> year(field, date().get(IsoFields.WEEK_BASED_YEAR));
      case "Y,YYY" -> {
        out.append(ofEra(year) / 1000).append(',');
        digits(ofEra(year) % 1000, 3, field.ordinal());
      }
      case "CC" ->
          signed(
              field, date == null ? year / 100 : year > 0 ? (year + 99) / 100 : year / 100 - 1, 2);
      case "AD", "BC" -> out.append(field.inCase(date().getYear() > 0 ? "AD" : "BC"));
      case "A.D.", "B.C." -> out.append(field.inCase(date().getYear() > 0 ? "A.D." : "B.C."));
      case "Q" -> {
        if (month != 0) {
          number(field, (month - 1) / 3 + 1, 0);
        }
      }
      case "MM" -> signed(field, month, 2);
      case "MONTH", "MON" -> name(field, DateTimeTemplate.MONTHS.get(date().getMonthValue() - 1));
      case "RM" -> romanMonth(field);
      case "DAY", "DY" -> name(field, DateTimeTemplate.DAYS.get(isoWeekday() % 7));
      case "DD" -> number(field, day, 2);
      case "DDD" -> number(field, dayOfYear(), 3);
      case "IDDD" -> number(field, (isoWeek() - 1) * 7L + isoWeekday(), 3);
      case "D" -> number(field, isoWeekday() % 7 + 1, 0);
      case "ID" -> number(field, isoWeekday(), 0);
      case "W" -> number(field, (day - 1) / 7 + 1, 0);
      case "WW" -> number(field, (dayOfYear() - 1) / 7 + 1, 2);
      case "IW" -> number(field, isoWeek(), 2);
      case "J" -> number(field, date().getLong(JulianFields.JULIAN_DAY), 0);
      default -> throw new IllegalStateException(field.pattern());
    }
  }

  private void writeZone(Field field) {
    var unused = date();
    int seconds = zone == null ? 0 : Timestamps.offsetAt(instant, zone).getTotalSeconds();
    int minutes = Math.abs(seconds) / 60;
    switch (field.pattern()) {
      case "TZ" ->
          out.append(zone == null ? "" : field.inCase(Timestamps.abbreviation(instant, zone)));
      case "TZM" -> digits(minutes % 60, 2, "");
      default -> {
        boolean whole = field.pattern().equals("OF");
        out.append(seconds < 0 ? '-' : '+');
        digits(minutes / 60, whole && field.fill() ? 0 : 2, "");
        if (whole && seconds % 3600 != 0) {
          out.append(':');
          digits(minutes % 60, 2, "");
        }
      }
    }
  }

  private LocalDate date() {
    if (date == null) {
      throw new FunctionException(
          INVALID_DATETIME_FORMAT,
          "invalid format specification for an interval value",
          "Intervals are not tied to specific calendar dates.");
    }
    return date;
  }

  private int isoWeekday() {
    return date().getDayOfWeek().getValue();
  }

  private int isoWeek() {
    return date().get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
  }

  private long dayOfYear() {
    return date == null ? (year * 12 + month) * 30 + day : date.getDayOfYear();
  }

  private long ofEra(long prolepticYear) {
    return date != null && prolepticYear <= 0 ? 1 - prolepticYear : prolepticYear;
  }

  private void year(Field field, long prolepticYear) {
    int width = field.pattern().length();
    long value = ofEra(prolepticYear);
    number(
        field,
        width == 4 ? value : value % Math.powExact(10L, width),
        value < 0 && width > 1 ? width + 1 : width);
  }

  private void romanMonth(Field field) {
    if (month != 0 || year != 0) {
      int index = month == 0 ? (year < 0 ? 0 : 11) : (int) (month < 0 ? 12 + month : month - 1);
      String text = DateTimeTemplate.ROMAN_MONTHS.get(index);
      out.append(field.inCase(text)).repeat(' ', field.fill() ? 0 : 4 - text.length());
    }
  }

  private void name(Field field, String name) {
    if (field.pattern().equals("MON") || field.pattern().equals("DY")) {
      out.append(field.inCase(name), 0, 3);
    } else {
      out.append(field.inCase(name));
      out.repeat(' ', field.fill() || field.translated() ? 0 : NAME_WIDTH - name.length());
    }
  }

  private void fraction(Field field, long micros, int width) {
    digits(micros / Math.powExact(10L, 6 - width), width, field.ordinal());
  }

  /** Writes a number whose sign does not count towards the width. */
  private void signed(Field field, long value, int width) {
    number(field, value, value < 0 ? width + 1 : width);
  }

  private void number(Field field, long value, int width) {
    digits(value, field.fill() ? 0 : width, field.ordinal());
  }

  private void digits(long value, int width, String ordinal) {
    String digits = Long.toString(Math.abs(value));
    String sign = value < 0 ? "-" : "";
    out.append(sign)
        .repeat('0', Math.max(0, width - sign.length() - digits.length()))
        .append(digits);
    if (!ordinal.isEmpty()) {
      out.append(TemplateText.ordinal(digits, ordinal));
    }
  }
}
