package dev.weir.content.query;

import dev.weir.crds.query.FilterOperator;
import dev.weir.crds.query.Grain;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.StructuredQuery;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The periods over which a query compares, accumulates and averages: those of its dimension with
 * the shortest period or, without such a dimension, its date range as a single period.
 *
 * @param dimension position of the dimension; -1 for a date range
 * @param grain null for a date range
 * @param range the bounds that the filters put on the field; complete for a date range
 */
record TimeAxis(
    String field, int dimension, @Nullable Grain grain, TimeRange range, QueryCalendar calendar) {
  /** Returns the axis; empty if the query has no periods and compares no date range. */
  static Optional<TimeAxis> find(StructuredQuery query, QueryCalendar calendar) {
    if (query.listsRows()) {
      return Optional.empty();
    }
    Optional<Integer> position = QueryRules.findTimeAxis(query);
    if (position.isPresent()) {
      QueryDimension time = query.dimensions().get(position.get());
      TimeRange range = TimeRange.of(query.filters(), time.field(), calendar);
      return Optional.of(new TimeAxis(time.field(), position.get(), time.grain(), range, calendar));
    }
    return query.fieldFilters().stream()
        .filter(unused -> !QueryRules.listComparedPeriods(query).isEmpty())
        .flatMap(filter -> ofRange(query, filter.field(), calendar).stream())
        .findFirst();
  }

  private static Optional<TimeAxis> ofRange(
      StructuredQuery query, String field, QueryCalendar calendar) {
    TimeRange range = TimeRange.of(query.filters(), field, calendar);
    LocalDateTime end =
        Objects.requireNonNullElse(range.end(), calendar.today().plusDays(1).atStartOfDay());
    return range.start() == null || !range.start().isBefore(end)
        ? Optional.empty()
        : Optional.of(new TimeAxis(field, -1, null, new TimeRange(range.start(), end), calendar));
  }

  /**
   * Returns the filter that ends a compared date range today, unless the query's filters end it.
   */
  List<QueryFilter> impliedFilters(StructuredQuery query) {
    return isRange() && TimeRange.of(query.filters(), field, calendar).end() == null
        ? List.of(QueryFilters.range(field, FilterOperator.DATE_RANGE, null, "today"))
        : List.of();
  }

  boolean isRange() {
    return grain == null;
  }

  boolean isOn(@Nullable String other) {
    return field.equalsIgnoreCase(other);
  }

  /** Returns the start of the period that contains a value. */
  String bucket(String value) {
    return grain == null
        ? TimeRange.sql(range.start())
        : BucketSql.of(value, grain, null, calendar);
  }

  /** Moves a date or timestamp by whole periods. Days keep their local time. */
  String shift(String value, int periods) {
    String interval =
        switch (grain) {
          case null -> range.length() * periods + " " + range.unit();
          case QUARTER -> 3 * periods + " months";
          default -> periods + " " + grain + "s";
        };
    return "(" + value + " + INTERVAL '" + interval.toLowerCase(Locale.ROOT) + "')";
  }

  /** Returns whether a number of periods is a whole number of years. */
  boolean spansWholeYears(int periods) {
    return switch (grain) {
      case null -> range.unit() == ChronoUnit.MONTHS && range.length() * periods % 12 == 0;
      case YEAR -> true;
      case QUARTER -> periods % 4 == 0;
      case MONTH -> periods % 12 == 0;
      default -> false;
    };
  }

  /** Returns the usual length of a period, rounded down. */
  Duration length() {
    return switch (grain) {
      case null -> Duration.between(range.start(), range.end());
      case YEAR -> Duration.ofDays(365);
      case QUARTER -> Duration.ofDays(90);
      case MONTH -> Duration.ofDays(30);
      case WEEK -> Duration.ofDays(7);
      case DAY -> Duration.ofDays(1);
      default -> Duration.ofHours(1);
    };
  }

  /** Returns whether the period decides a value's bucket at another grain, as a day its weekday. */
  boolean determines(Grain other) {
    return switch (other) {
      case HOUR_OF_DAY -> grain == Grain.HOUR;
      case WEEKDAY -> grain == Grain.HOUR || grain == Grain.DAY;
      case MONTH_OF_YEAR -> grain != Grain.YEAR && grain != Grain.QUARTER;
      default -> true;
    };
  }

  /**
   * Returns whether a dimension or filter on the field moves to an earlier period. The Mondays of a
   * month are compared with Mondays, but a Monday is compared with the Sunday before it.
   */
  boolean moves(@Nullable Grain other) {
    return other == null || other == Grain.MONTH_OF_YEAR || determines(other);
  }
}
