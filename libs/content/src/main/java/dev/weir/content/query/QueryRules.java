package dev.weir.content.query;

import dev.weir.crds.query.Calculation;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.QuerySort;
import dev.weir.crds.query.StructuredQuery;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the rules of a structured query that its schema cannot express. Pure functions. */
final class QueryRules {
  private QueryRules() {}

  /**
   * Checks a query. Names that refer to its dimensions and measures are checked when compiled.
   *
   * @throws WeirException BAD_REQUEST for the first violation
   */
  static void check(StructuredQuery query) {
    checkNames(query);
    checkShape(query);
    query.measures().forEach(measure -> checkMeasure(query, measure));
    for (QueryFilter filter : query.filters()) {
      require(
          (filter.field() == null) != (filter.measure() == null),
          "A filter must have exactly one of 'field' and 'measure'.",
          null);
      require(
          filter.measure() == null || !query.dimensions().isEmpty(),
          "A filter on a measure requires a dimension.",
          "Add a dimension, or remove the filter.");
    }
    for (List<QueryFilter> clause : QueryFilters.clauses(query.filters())) {
      require(
          clause.stream().map(filter -> filter.field() == null).distinct().count() == 1,
          "The filter group '"
              + clause.getFirst().group()
              + "' has filters on both fields and measures.",
          "Use one group for the filters on fields, and another for those on measures.");
    }
  }

  /** Returns whether a measure of the query has a calculation. */
  static boolean has(StructuredQuery query, Calculation calculation) {
    return query.measures().stream().anyMatch(measure -> measure.calculation() == calculation);
  }

  /** Returns whether a measure reads rows that precede the query's date filter. */
  static boolean looksBack(StructuredQuery query) {
    return query.measures().stream()
        .anyMatch(measure -> measure.calculation() != null && measure.calculation().looksBack());
  }

  /** Lists the distinct numbers of periods by which the query's comparisons go back. */
  static List<Integer> listComparedPeriods(StructuredQuery query) {
    return query.measures().stream()
        .filter(measure -> measure.calculation() != null && measure.calculation().comparesPeriods())
        .map(QueryRules::periodsBack)
        .distinct()
        .toList();
  }

  static int periodsBack(QueryMeasure comparison) {
    return Objects.requireNonNullElse(comparison.periods(), 1);
  }

  /** Returns the position of the dimension with the shortest calendar period, if there is one. */
  static Optional<Integer> findTimeAxis(StructuredQuery query) {
    return IntStream.range(0, query.dimensions().size())
        .boxed()
        .filter(i -> query.dimensions().get(i).groupsByPeriod())
        .max(Comparator.comparing(i -> query.dimensions().get(i).grain()));
  }

  /** Returns the position of a dimension. */
  static int dimension(StructuredQuery query, String name) {
    return position(query.dimensions(), QueryDimension::columnName, name, "dimension");
  }

  /** Returns the position of a measure. */
  static int measure(StructuredQuery query, String name) {
    return position(query.measures(), QueryMeasure::columnName, name, "measure");
  }

  private static <T> int position(
      List<T> columns, Function<T, String> nameOf, String name, String kind) {
    int index = QuerySource.indexOf(columns, nameOf, name);
    if (index < 0) {
      throw QueryErrors.unknown(
          "The query has no " + kind, name, columns.stream().map(nameOf).toList());
    }
    return index;
  }

  private static void checkNames(StructuredQuery query) {
    Set<String> names = new HashSet<>(Set.of(CompiledQuery.GROUPING));
    Stream.concat(
            query.dimensions().stream().map(QueryDimension::columnName),
            query.measures().stream().map(QueryMeasure::columnName))
        .forEach(
            name ->
                require(
                    names.add(name.toLowerCase(Locale.ROOT)),
                    "The column name '" + name + "' is used twice or is reserved.",
                    "Give each dimension and measure its own 'name'."));
    Set<List<?>> groups = new HashSet<>();
    for (QueryDimension dimension : query.dimensions()) {
      require(
          groups.add(
                  Arrays.asList(
                      dimension.field().toLowerCase(Locale.ROOT),
                      dimension.grain(),
                      dimension.binWidth()))
              || query.listsRows(),
          "The query groups by '" + dimension.field() + "' twice.",
          "Remove one of the dimensions.");
    }
  }

  private static void checkShape(StructuredQuery query) {
    boolean ranked = query.dimensions().stream().anyMatch(dimension -> dimension.top() != null);
    boolean measured = !query.measures().isEmpty();
    require(
        !query.listsRows() || !measured,
        "An ungrouped query cannot have measures.",
        "Remove the measures or 'ungrouped'.");
    require(
        query.listsRows() || measured || !query.dimensions().isEmpty(),
        "The query has no columns.",
        "Add a dimension or a measure, or set 'ungrouped'.");
    require(
        measured || (!ranked && query.totals() == null),
        "'top' and 'totals' require a measure.",
        "Add a measure.");
    if (query.totals() != null) {
      require(
          !query.dimensions().isEmpty(),
          "'totals' requires a dimension.",
          "Add a dimension, or remove 'totals'.");
      require(
          query.limit() == null,
          "'limit' would cut off the totals.",
          "Use 'top' on a dimension instead.");
      for (QuerySort key : query.sort()) {
        require(
            QuerySource.indexOf(query.measures(), QueryMeasure::columnName, key.by()) < 0,
            "A result with totals cannot be sorted by the measure '" + key.by() + "'.",
            "Sort by a dimension, and name the measure in 'total'.");
      }
    }
  }

  private static void checkMeasure(StructuredQuery query, QueryMeasure measure) {
    String subject = "The measure '" + measure.columnName() + "' ";
    Calculation calculation = measure.calculation();
    boolean looksBack = calculation != null && calculation.looksBack();
    require(
        measure.measure() == null
            ? measure.aggregate() != null
            : measure.aggregate() == null && measure.field() == null,
        subject + "must have either 'aggregate' with its 'field', or 'measure'.",
        null);
    require(
        measure.within().isEmpty() || calculation == Calculation.SHARE,
        subject + "has 'within' but is not a share.",
        "Remove 'within'.");
    require(
        measure.periods() == null || looksBack,
        subject + "has 'periods' but is neither a comparison nor a moving average.",
        "Remove 'periods'.");
    Optional<QueryDimension> axis = findTimeAxis(query).map(query.dimensions()::get);
    require(
        !looksBack || axis.map(QueryDimension::top).isEmpty(),
        subject + "reads earlier periods, so its dimension by period cannot have 'top'.",
        "Remove 'top', or filter the dates instead.");
    if (calculation == Calculation.MOVING_AVERAGE) {
      require(
          axis.isPresent() && query.totals() == null,
          subject
              + "is a moving average, which requires a dimension by year, quarter, month, week, day or hour, and no totals.",
          "Add such a dimension, or remove 'totals'.");
    }
    if (calculation == Calculation.RUNNING_TOTAL) {
      require(
          !query.dimensions().isEmpty() && query.totals() == null,
          subject + "is a running total, which requires a dimension and no totals.",
          "Add a dimension, or remove 'totals'.");
    }
  }

  private static void require(boolean valid, String message, @Nullable String hint) {
    if (!valid) {
      throw QueryErrors.invalid(message, hint);
    }
  }
}
