package dev.weir.content.dashboard;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.query.Calculation;
import dev.weir.crds.query.Grain;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the calendar grain of a chart. The web UI's {@code grainSwitch.ts} converts distances in
 * the same way to label the result. Pure functions.
 */
final class GrainSwitch {
  private static final int PERIODS_MAX = 1_000;
  private static final int MONTHS_A_YEAR = 12;
  private static final int HOURS_A_DAY = 24;

  /** 52 weeks, so that the day a year earlier is the same weekday. */
  private static final int HOURS_A_YEAR = 364 * HOURS_A_DAY;

  private static final Map<Grain, Integer> MONTHS =
      Map.of(Grain.YEAR, MONTHS_A_YEAR, Grain.QUARTER, 3, Grain.MONTH, 1);
  private static final Map<Grain, Integer> HOURS =
      Map.of(Grain.WEEK, 7 * HOURS_A_DAY, Grain.DAY, HOURS_A_DAY, Grain.HOUR, 1);

  private GrainSwitch() {}

  /** Returns the grain that the switch replaces: that of a query's only dimension by period. */
  static Optional<Grain> findGrain(@Nullable StructuredQuery query) {
    List<QueryDimension> periods =
        query == null || query.listsRows()
            ? List.of()
            : query.dimensions().stream().filter(QueryDimension::groupsByPeriod).toList();
    return periods.size() == 1 ? Optional.ofNullable(periods.getFirst().grain()) : Optional.empty();
  }

  /**
   * Checks the {@code grain} of a request.
   *
   * @throws WeirException BAD_REQUEST if it is a position in a cycle
   */
  static void require(@Nullable Grain grain) {
    if (grain != null && !grain.isPeriod()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'grain' is not a calendar period.",
          "Use Year, Quarter, Month, Week, Day or Hour.");
    }
  }

  /** Returns the query at another grain. Its result columns retain their names. */
  static StructuredQuery apply(StructuredQuery query, @Nullable Grain to) {
    Grain from = to == null ? null : findGrain(query).orElse(null);
    if (from == null || from == to) {
      return query;
    }
    return new StructuredQuery(
        query.table(),
        query.model(),
        query.dimensions().stream()
            .map(
                one ->
                    one.groupsByPeriod()
                        ? new QueryDimension(one.field(), one.name(), to, one.binWidth(), one.top())
                        : one)
            .toList(),
        query.measures().stream().map(measure -> apply(measure, from, to)).toList(),
        query.filters(),
        query.sort(),
        query.limit(),
        query.totals(),
        query.ungrouped());
  }

  private static QueryMeasure apply(QueryMeasure measure, Grain from, Grain to) {
    if (!hasDistance(measure)) {
      return measure;
    }
    return new QueryMeasure(
        measure.aggregate(),
        measure.field(),
        measure.measure(),
        measure.name(),
        measure.calculation(),
        measure.within(),
        lookBack(measure.periods(), from, to).orElse(1));
  }

  private static boolean hasDistance(QueryMeasure measure) {
    return measure.periods() != null && measure.calculation() != Calculation.MOVING_AVERAGE;
  }

  /** Describes the comparisons whose distance the switch cannot retain; null if there are none. */
  static @Nullable String describeChanges(@Nullable StructuredQuery query, @Nullable Grain to) {
    Grain from = to == null ? null : findGrain(query).orElse(null);
    if (from == null || from == to) {
      return null;
    }
    String lost =
        query.measures().stream()
            .filter(GrainSwitch::hasDistance)
            .map(QueryMeasure::periods)
            .filter(periods -> lookBack(periods, from, to).isEmpty())
            .distinct()
            .map(String::valueOf)
            .collect(Collectors.joining(" or "));
    return lost.isEmpty()
        ? null
        : "Compared with the previous %s instead of %s %ss earlier."
            .formatted(name(to), lost, name(from));
  }

  /**
   * Converts the distance of a comparison. The previous period stays the previous period. A longer
   * distance is retained if it is a whole number of the new periods, and is otherwise empty.
   */
  static OptionalInt lookBack(int periods, Grain from, Grain to) {
    if (periods == 1) {
      return OptionalInt.of(1);
    }
    boolean fromMonths = MONTHS.containsKey(from);
    boolean toMonths = MONTHS.containsKey(to);
    int span = periods * (fromMonths ? MONTHS : HOURS).get(from);
    if (fromMonths != toMonths) {
      // Months and days have only years in common.
      int years = fromMonths ? whole(span, MONTHS_A_YEAR) : wholeYears(span);
      span = years * (toMonths ? MONTHS_A_YEAR : HOURS_A_YEAR);
    }
    int converted = whole(span, (toMonths ? MONTHS : HOURS).get(to));
    return converted < 1 || converted > PERIODS_MAX
        ? OptionalInt.empty()
        : OptionalInt.of(converted);
  }

  private static int wholeYears(int hours) {
    return Math.max(whole(hours, HOURS_A_YEAR), whole(hours, HOURS_A_YEAR + HOURS_A_DAY));
  }

  /** Returns the quotient, or 0 if there is a remainder. */
  private static int whole(int span, int unit) {
    return span % unit == 0 ? span / unit : 0;
  }

  static String urlParameter(@Nullable Grain grain) {
    return grain == null ? "" : "&grain=" + name(grain);
  }

  private static String name(Grain grain) {
    return grain.name().toLowerCase(Locale.ROOT);
  }
}
