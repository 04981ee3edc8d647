package dev.weir.web.model;

import dev.weir.content.query.QueryCalendar;
import dev.weir.crds.query.Grain;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The calendar arithmetic of {@link ReferenceEvaluator}, in {@code java.time}. A DATE or TIMESTAMP
 * is a time with the offset UTC, and a TIMESTAMPTZ is a time in a named zone.
 *
 * @param grain null if the range is the only period
 * @param from the first day of the date filters; null if they have none
 * @param until the day after the date filters; null if they have none
 */
record ReferenceCalendar(QueryCalendar calendar, Grain grain, LocalDate from, LocalDate until) {
  static String text(ZonedDateTime time) {
    return (time.getZone() instanceof ZoneOffset ? time.toLocalDateTime() : time.toInstant())
        .toString();
  }

  LocalDate tomorrow() {
    return calendar.now().toLocalDate().plusDays(1);
  }

  /** Walks back to the first day of the period. */
  ZonedDateTime start(ZonedDateTime time, Grain of) {
    if (of == Grain.HOUR) {
      return time.truncatedTo(ChronoUnit.HOURS);
    }
    LocalDate day = time.toLocalDate();
    while (!startsPeriod(day, of)) {
      day = day.minusDays(1);
    }
    return day.atStartOfDay(time.getZone());
  }

  ZonedDateTime start(ZonedDateTime time) {
    return grain == null ? from.atStartOfDay(time.getZone()) : start(time, grain);
  }

  private boolean startsPeriod(LocalDate day, Grain of) {
    int months = day.getMonthValue() - calendar.fiscalYearStart().getValue();
    return switch (of) {
      case YEAR -> day.getDayOfMonth() == 1 && months == 0;
      case QUARTER -> day.getDayOfMonth() == 1 && months % 3 == 0;
      case MONTH -> day.getDayOfMonth() == 1;
      case WEEK -> day.getDayOfWeek() == calendar.weekStart();
      default -> true;
    };
  }

  /** Returns the start of the following period. */
  ZonedDateTime end(ZonedDateTime time) {
    return grain == null ? until.atStartOfDay(time.getZone()) : start(plus(start(time), 1));
  }

  ZonedDateTime plus(ZonedDateTime time, long periods) {
    if (grain == Grain.HOUR) {
      return time.plusHours(periods);
    }
    ZonedDateTime moved =
        switch (grain) {
          case null ->
              from.getDayOfMonth() == 1 && until.getDayOfMonth() == 1
                  ? time.plusMonths(periods * ChronoUnit.MONTHS.between(from, until))
                  : time.plusDays(periods * days());
          case YEAR -> time.plusYears(periods);
          case QUARTER -> time.plusMonths(3 * periods);
          case MONTH -> time.plusMonths(periods);
          case WEEK -> time.plusWeeks(periods);
          default -> time.plusDays(periods);
        };
    return moved.withLaterOffsetAtOverlap();
  }

  /** Lists an instant in each day, or hour, of a span. */
  List<ZonedDateTime> instants(ZonedDateTime first, ZonedDateTime last) {
    return Stream.iterate(
            first,
            time -> !time.isAfter(last),
            time -> grain == Grain.HOUR ? time.plusHours(1) : time.plusDays(1))
        .toList();
  }

  private long days() {
    return switch (grain) {
      case null -> ChronoUnit.DAYS.between(from, until);
      case YEAR -> 365;
      case QUARTER -> 90;
      case MONTH -> 30;
      case WEEK -> 7;
      default -> 1;
    };
  }

  /** Returns the number of days before the end of the data that show its rhythm. */
  int sampleDays() {
    return days() <= 7 ? 28 : days() <= 31 ? 62 : 400;
  }

  /** Returns the last instant that sorted times cover of an incomplete last period, or null. */
  ZonedDateTime through(List<ZonedDateTime> times) {
    ZonedDateTime last = times.isEmpty() ? null : times.getLast();
    if (last == null || last.isBefore(start(last)) || !last.isBefore(end(last))) {
      return null;
    }
    ChronoUnit unit = days() <= 1 ? ChronoUnit.HOURS : ChronoUnit.DAYS;
    List<LocalDateTime> latest =
        times.reversed().stream()
            .filter(time -> time.isAfter(last.minusDays(sampleDays())))
            .map(time -> time.toLocalDateTime().truncatedTo(unit))
            .distinct()
            .limit(31)
            .toList();
    List<Long> gaps =
        IntStream.range(1, latest.size())
            .mapToObj(i -> unit.between(latest.get(i), latest.get(i - 1)))
            .sorted()
            .toList();
    boolean oncePerPeriod = days() > 1 && (gaps.isEmpty() || gaps.getFirst() >= days() * 6 / 7);
    ZonedDateTime midnight = tomorrow().atStartOfDay(last.getZone());
    if (!oncePerPeriod && last.toLocalDate().plusDays(1).equals(tomorrow())) {
      return last;
    }
    if (latest.size() >= 8) {
      ZonedDateTime known = latest.getFirst().atZone(last.getZone());
      boolean monthly = days() > 31 && gaps.getFirst() >= 26;
      ZonedDateTime covered =
          monthly ? start(known, Grain.MONTH).plusMonths(1) : known.plus(1, unit);
      ZonedDateTime next =
          monthly ? covered.plusDays(gaps.getLast() - 31) : known.plus(gaps.getLast(), unit);
      if (next.isBefore(end(last))) {
        return covered.minusNanos(1000);
      }
    }
    return !oncePerPeriod && last.isBefore(midnight) && midnight.isBefore(end(last))
        ? midnight.minusNanos(1000)
        : null;
  }

  /** Returns the last day that an incomplete period covers; null if it is complete. */
  String incomplete(ZonedDateTime period, ZonedDateTime through) {
    ZonedDateTime end = end(period);
    boolean cut = from != null && period.toLocalDate().isBefore(from);
    LocalDate last = end.minusNanos(1).toLocalDate();
    if (until != null && !last.isBefore(until)) {
      cut = true;
      last = until.minusDays(1);
    }
    if (through != null && through.isBefore(end)) {
      cut = true;
      last = Collections.min(List.of(last, through.toLocalDate()));
    }
    return cut ? last.toString() : null;
  }
}
