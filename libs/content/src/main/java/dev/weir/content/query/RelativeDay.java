package dev.weir.content.query;

import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses relative dates in date filters: {@code today}, {@code today-6d}, {@code month} (its first
 * day), {@code month-1m}, {@code year}. The web UI implements the same syntax. Pure functions.
 */
public final class RelativeDay {
  private static final Pattern TEXT =
      Pattern.compile("(today|week|month|quarter|year)(?:([+-]\\d{1,4})([dwmy]))?");

  private RelativeDay() {}

  /** Resolves {@code text} to a date, or returns empty if it is not a relative date. */
  public static Optional<LocalDate> parse(String text, QueryCalendar calendar) {
    LocalDate today = calendar.today();
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int monthOfYear =
        Math.floorMod(today.getMonthValue() - calendar.fiscalYearStart().getValue(), 12);
    LocalDate from =
        switch (parts.group(1)) {
          case "week" -> today.with(TemporalAdjusters.previousOrSame(calendar.weekStart()));
          case "month" -> today.withDayOfMonth(1);
          case "quarter" -> today.withDayOfMonth(1).minusMonths(monthOfYear % 3);
          case "year" -> today.withDayOfMonth(1).minusMonths(monthOfYear);
          default -> today;
        };
    if (parts.group(2) == null) {
      return Optional.of(from);
    }
    int steps = Integer.parseInt(parts.group(2));
    return Optional.of(
        switch (parts.group(3)) {
          case "w" -> from.plusWeeks(steps);
          case "m" -> from.plusMonths(steps);
          case "y" -> from.plusYears(steps);
          default -> from.plusDays(steps);
        });
  }
}
