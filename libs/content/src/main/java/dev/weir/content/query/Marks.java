package dev.weir.content.query;

import dev.weir.contracts.error.WeirException;
import dev.weir.crds.query.FilterOperator;
import dev.weir.crds.query.Grain;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.query.TopValues;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts a mark of a chart to the conditions that select its rows. */
public final class Marks {
  private static final int TEXT_MAX = 10_000;
  private static final Pattern NUMBER =
      Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?([eE][-+]?\\d{1,2})?");

  private final StructuredQuery query;
  private final ZoneId zone;
  private final Function<StructuredQuery, List<@Nullable String>> firstColumn;

  /**
   * Creates the conversion for the marks of one query.
   *
   * @param zone the time zone in which the query ran
   * @param firstColumn runs a query under the chart's filters and returns its first column
   */
  public Marks(
      StructuredQuery query,
      ZoneId zone,
      Function<StructuredQuery, List<@Nullable String>> firstColumn) {
    this.query = query;
    this.zone = zone;
    this.firstColumn = firstColumn;
  }

  /**
   * Returns the conditions on the dimensions that the mark names.
   *
   * @throws WeirException BAD_REQUEST for an unknown dimension or an invalid value
   */
  public List<QueryFilter> conditions(Mark mark) {
    List<QueryFilter> conditions = new ArrayList<>();
    valuesOf(mark).forEach((name, value) -> conditions.addAll(equalTo(dimension(name), value)));
    for (String name : otherOf(mark)) {
      QueryDimension dimension = dimension(name);
      if (dimension.top() == null || !dimension.top().combinesOther()) {
        throw QueryErrors.invalid(
            "The dimension '" + name + "' has no 'Other' group.", "Send its value in 'values'.");
      }
      conditions.addAll(ranked(dimension, FilterOperator.NOT_IN));
    }
    return conditions;
  }

  /**
   * Returns the query's field filters and the conditions that select exactly the rows of the mark.
   *
   * @throws WeirException BAD_REQUEST if conditions on fields cannot select them
   */
  public List<QueryFilter> rowFilters(Mark mark) {
    List<QueryFilter> conditions = new ArrayList<>(query.fieldFilters());
    conditions.addAll(conditions(mark));
    List<QueryDimension> open = new ArrayList<>(query.dimensions());
    valuesOf(mark).keySet().forEach(name -> open.remove(dimension(name)));
    if (!open.isEmpty() && query.fieldFilters().size() < query.filters().size()) {
      throw QueryErrors.invalid(
          "This chart filters on a measure, so its totals and 'Other' groups cannot be drilled into.",
          "Select a single group instead.");
    }
    for (QueryDimension dimension : open) {
      if (dimension.top() != null && !dimension.top().combinesOther()) {
        conditions.addAll(ranked(dimension, FilterOperator.IN));
      }
    }
    return conditions;
  }

  private QueryDimension dimension(String name) {
    return query.dimensions().get(QueryRules.dimension(query, name));
  }

  private static Map<String, @Nullable Object> valuesOf(Mark mark) {
    return mark.values() == null ? Map.of() : mark.values();
  }

  private static List<String> otherOf(Mark mark) {
    return mark.other() == null ? List.of() : mark.other().stream().distinct().toList();
  }

  private List<QueryFilter> ranked(QueryDimension dimension, FilterOperator operator) {
    TopValues top = Objects.requireNonNull(dimension.top());
    QueryDimension ranking =
        new QueryDimension(
            dimension.field(),
            dimension.name(),
            dimension.grain(),
            dimension.binWidth(),
            new TopValues(top.count(), top.by(), top.ascending(), false));
    if (query.fieldFilters().size() < query.filters().size() && query.dimensions().size() > 1) {
      throw QueryErrors.invalid(
          "This chart filters on a measure, so its 'Other' groups cannot be selected.",
          "Select a single group instead.");
    }
    List<QueryMeasure> measures =
        query.measures().stream().map(QueryMeasure::withoutCalculation).toList();
    List<@Nullable String> values =
        firstColumn.apply(query.select(List.of(ranking), measures, query.filters()));
    return values.isEmpty() ? List.of() : List.of(QueryFilters.groups(dimension, operator, values));
  }

  private List<QueryFilter> equalTo(QueryDimension dimension, @Nullable Object value) {
    if (value == null) {
      return List.of(QueryFilters.of(dimension.field(), FilterOperator.IS_NULL));
    }
    String text = value.toString();
    boolean scalar = value instanceof String || value instanceof Number || value instanceof Boolean;
    if (!scalar
        || text.length() > TEXT_MAX
        || (dimension.binWidth() != null && !NUMBER.matcher(text).matches())) {
      throw invalidValue(dimension);
    }
    try {
      return dimension.groupsByPeriod()
          ? period(dimension, text.replace(' ', 'T'))
          : List.of(QueryFilters.groups(dimension, FilterOperator.IN, List.of(text)));
    } catch (DateTimeParseException e) {
      throw invalidValue(dimension);
    }
  }

  /** Selects a period by its bounds, which prune files and also apply to charts with SQL. */
  private List<QueryFilter> period(QueryDimension dimension, String start) {
    if (dimension.grain() == Grain.HOUR) {
      var time =
          DateTimeFormatter.ISO_DATE_TIME.parseBest(
              start, OffsetDateTime::from, LocalDateTime::from);
      var end =
          time instanceof OffsetDateTime zoned
              ? zoned.plusHours(1)
              : ((LocalDateTime) time).plusHours(1);
      return List.of(
          QueryFilters.range(dimension.field(), FilterOperator.RANGE, start, null),
          QueryFilters.list(
              dimension.field(),
              FilterOperator.LESS_THAN,
              List.of(DateTimeFormatter.ISO_DATE_TIME.format(end)),
              false));
    }
    LocalDate first = TimeRange.parseLocal(start, zone).toLocalDate();
    LocalDate next =
        switch (Objects.requireNonNull(dimension.grain())) {
          case YEAR -> first.plusYears(1);
          case QUARTER -> first.plusMonths(3);
          case MONTH -> first.plusMonths(1);
          case WEEK -> first.plusWeeks(1);
          default -> first.plusDays(1);
        };
    return List.of(
        QueryFilters.range(
            dimension.field(),
            FilterOperator.DATE_RANGE,
            first.toString(),
            next.minusDays(1).toString()));
  }

  private static WeirException invalidValue(QueryDimension dimension) {
    return QueryErrors.invalid(
        "The mark's value of '" + dimension.columnName() + "' cannot be used as a filter.",
        "Send a string, number or boolean as it appears in the chart's result.");
  }
}
