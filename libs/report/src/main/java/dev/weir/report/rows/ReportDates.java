package dev.weir.report.rows;

import dev.weir.contracts.query.TimeZones;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes the dates in the English sentences of a report. The month is named, so the text is
 * unambiguous in every locale. Pure functions.
 */
public final class ReportDates {
  private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMM yyyy", Locale.UK);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM yyyy, HH:mm", Locale.UK);
  private static final DateTimeFormatter US_DAY =
      DateTimeFormatter.ofPattern("MMM d, yyyy", Locale.US);
  private static final DateTimeFormatter US_TIME =
      DateTimeFormatter.ofPattern("MMM d, yyyy, h:mm a", Locale.US);

  private ReportDates() {}

  /** Writes a date for a reader with a BCP 47 locale, or with the default if it is null. */
  public static String day(LocalDate day, @Nullable String locale) {
    return (isAmerican(locale) ? US_DAY : DAY).format(day);
  }

  static String time(ZonedDateTime time, @Nullable String locale) {
    return (isAmerican(locale) ? US_TIME : TIME).format(time)
        + " "
        + TimeZones.engineName(time.getZone());
  }

  private static boolean isAmerican(@Nullable String locale) {
    return locale != null
        && (locale.equals("en") || Locale.forLanguageTag(locale).getCountry().equals("US"));
  }
}
