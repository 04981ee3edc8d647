package dev.weir.content.query;

import dev.weir.crds.query.QueryFilter;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The span of local time to which the filters of a query restrict a field.
 *
 * @param start inclusive; null if unbounded
 * @param end exclusive; null if unbounded
 */
record TimeRange(@Nullable LocalDateTime start, @Nullable LocalDateTime end) {
  private static final TimeRange UNBOUNDED = new TimeRange(null, null);

  /** Intersects the bounds on a field. An alternative in an OR group bounds nothing. */
  static TimeRange of(List<QueryFilter> filters, String field, QueryCalendar calendar) {
    return QueryFilters.clauses(filters).stream()
        .filter(clause -> clause.size() == 1 && field.equalsIgnoreCase(clause.getFirst().field()))
        .map(clause -> of(clause.getFirst(), calendar))
        .reduce(UNBOUNDED, TimeRange::intersect);
  }

  /** Returns the bounds of a filter, which are absent unless it compares with dates. */
  static TimeRange of(QueryFilter filter, QueryCalendar calendar) {
    if (filter.grain() != null || filter.binWidth() != null) {
      return UNBOUNDED;
    }
    String value = filter.values().isEmpty() ? null : filter.values().getFirst();
    return switch (filter.operator()) {
      case RANGE, DATE_RANGE ->
          new TimeRange(bound(filter.min(), false, calendar), bound(filter.max(), true, calendar));
      case GREATER_THAN -> new TimeRange(bound(value, true, calendar), null);
      case LESS_THAN -> new TimeRange(null, bound(value, false, calendar));
      default -> UNBOUNDED;
    };
  }

  /**
   * Parses an ISO date or timestamp, and converts one with an offset to the zone.
   *
   * @throws java.time.format.DateTimeParseException if the text is neither
   */
  static LocalDateTime parseLocal(String text, ZoneId zone) {
    if (text.indexOf('T') < 0) {
      return LocalDate.parse(text).atStartOfDay();
    }
    var time =
        DateTimeFormatter.ISO_DATE_TIME.parseBest(text, OffsetDateTime::from, LocalDateTime::from);
    return time instanceof OffsetDateTime instant
        ? instant.atZoneSameInstant(zone).toLocalDateTime()
        : (LocalDateTime) time;
  }

  /** Returns a time as an SQL literal. */
  static String sql(LocalDateTime time) {
    return "TIMESTAMP '"
        + DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time).replace('T', ' ')
        + "'";
  }

  /** Returns the last instant before a time, both as SQL. */
  static String before(String time) {
    return "(" + time + " - INTERVAL '1 microsecond')";
  }

  /**
   * @param after whether to return the end of the day or second instead of its start
   */
  private static @Nullable LocalDateTime bound(
      @Nullable String bound, boolean after, QueryCalendar calendar) {
    if (bound == null) {
      return null;
    }
    String text = bound.strip().replace(' ', 'T');
    try {
      LocalDateTime time =
          RelativeDay.parse(text, calendar)
              .map(LocalDate::atStartOfDay)
              .orElseGet(() -> parseLocal(text, calendar.now().getZone()))
              .truncatedTo(ChronoUnit.SECONDS);
      LocalDateTime result =
          !after ? time : text.indexOf('T') < 0 ? time.plusDays(1) : time.plusSeconds(1);
      // Dates at the ends of the calendar are conventional ways to say "no bound".
      return result.getYear() < 100 || result.getYear() > 9000 ? null : result;
    } catch (DateTimeException notADate) {
      return null;
    }
  }

  private TimeRange intersect(TimeRange other) {
    return new TimeRange(
        start == null || (other.start != null && other.start.isAfter(start)) ? other.start : start,
        end == null || (other.end != null && other.end.isBefore(end)) ? other.end : end);
  }

  boolean isUnbounded() {
    return start == null && end == null;
  }

  /**
   * Returns the largest unit in which both bounds are whole: months, days or seconds. Like {@link
   * #length}, it requires both bounds.
   */
  ChronoUnit unit() {
    List<LocalDateTime> bounds = List.of(start, end);
    if (!bounds.stream().allMatch(bound -> bound.toLocalTime().equals(LocalTime.MIDNIGHT))) {
      return ChronoUnit.SECONDS;
    }
    return bounds.stream().allMatch(bound -> bound.getDayOfMonth() == 1)
        ? ChronoUnit.MONTHS
        : ChronoUnit.DAYS;
  }

  /** Returns the length in {@link #unit}s. */
  long length() {
    return unit().between(start, end);
  }
}
