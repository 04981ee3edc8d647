package dev.weir.content.query;

import dev.weir.content.query.CompiledQuery.ComparedRange;
import dev.weir.crds.query.Calculation;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.StructuredQuery;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Words the caveats of a query that is valid but may be misread. Pure functions. */
final class QueryNotices {
  private static final String NEEDS_RANGE =
      "The comparison needs a date range. Set a date filter with a first day that is not after its last day, or group by a period.";

  private QueryNotices() {}

  /** Lists the notices of a query whose statement has been written. */
  static List<String> list(
      StructuredQuery query, QueryTerms terms, SourceSql fields, ResultOptions options) {
    List<String> notices = new ArrayList<>();
    if (options.comparisonNote() != null && QueryCompiler.comparesPeriods(query)) {
      notices.add(options.comparisonNote());
    }
    TimeAxis axis = terms.axis();
    if (axis == null && QueryRules.looksBack(query)) {
      notices.add(NEEDS_RANGE);
    } else if (axis != null && QueryRules.looksBack(query)) {
      addLookBack(notices, query, axis, fields);
    }
    if (QueryRules.has(query, Calculation.RUNNING_TOTAL) && !terms.having().isEmpty()) {
      notices.add("The running total omits the groups that the filter on a measure removes.");
    }
    if (new GridSql(query, terms, fields, options).exceedsLimit()) {
      notices.add(
          "The date range has more than 100,000 periods, so empty ones may be omitted. Use a coarser time grain or a shorter range.");
    }
    boolean marked = options.markIncomplete() || QueryCompiler.comparesPeriods(query);
    if (options.labels() && !marked && QueryCompiler.groupsByPeriod(query)) {
      notices.add(CompiledQuery.INCOMPLETE_PERIODS);
    }
    return notices.stream().distinct().toList();
  }

  private static void addLookBack(
      List<String> notices, StructuredQuery query, TimeAxis axis, SourceSql fields) {
    listComparedRanges(query, axis).forEach(range -> notices.add(range.notice()));
    for (QueryFilter filter : query.fieldFilters()) {
      if (CalendarFields.restrictsTime(filter, axis, fields)) {
        notices.add(
            "The filter on '%s' also applies to earlier periods, so their values may be missing or too low. To select periods, filter on '%s'."
                .formatted(filter.field(), axis.field()));
      }
    }
    for (int i : CalendarFields.listDimensions(query, axis, fields)) {
      notices.add(
          "Earlier periods are read within each value of '%s', so their values may be missing. To group by time, use '%s'."
              .formatted(query.dimensions().get(i).field(), axis.field()));
    }
  }

  /** Lists the compared date ranges; empty if the query groups by period instead. */
  static List<ComparedRange> listComparedRanges(StructuredQuery query, @Nullable TimeAxis axis) {
    return axis == null || !axis.isRange()
        ? List.of()
        : QueryRules.listComparedPeriods(query).stream()
            .map(periods -> comparedRange(axis.range(), periods))
            .toList();
  }

  private static ComparedRange comparedRange(TimeRange range, int periods) {
    LocalDateTime start = range.start().minus(range.length() * periods, range.unit());
    TimeRange earlier = new TimeRange(start, start.plus(range.length(), range.unit()));
    String notice =
        "Compares %s to %s with %s to %s, or equal parts if the data ends earlier."
            .formatted(first(range), last(range), first(earlier), last(earlier));
    return new ComparedRange(first(range), last(range), first(earlier), last(earlier), notice);
  }

  private static String first(TimeRange range) {
    return range.unit() == ChronoUnit.SECONDS
        ? range.start().toString()
        : range.start().toLocalDate().toString();
  }

  private static String last(TimeRange range) {
    return range.unit() == ChronoUnit.SECONDS
        ? range.end().toString()
        : range.end().toLocalDate().minusDays(1).toString();
  }
}
