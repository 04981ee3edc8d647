package dev.weir.content.query;

import dev.weir.contracts.query.PeriodStarts;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

/**
 * The calendar in which a structured query groups dates and resolves relative dates.
 *
 * @param now the time of the query, in the time zone in which its statement must run
 * @param fiscalYearStart the first month of years and quarters
 */
public record QueryCalendar(ZonedDateTime now, DayOfWeek weekStart, Month fiscalYearStart) {
  /** Returns the ISO calendar: weeks start on Monday, and years in January. */
  public static QueryCalendar iso(ZonedDateTime now) {
    return new QueryCalendar(now, DayOfWeek.MONDAY, Month.JANUARY);
  }

  /** Returns the ISO calendar at the start of a day in UTC. */
  public static QueryCalendar iso(LocalDate today) {
    return iso(today.atStartOfDay(ZoneOffset.UTC));
  }

  public PeriodStarts periodStarts() {
    return new PeriodStarts(weekStart, fiscalYearStart);
  }

  public LocalDate today() {
    return now.toLocalDate();
  }
}
