package dev.weir.content.query;

import dev.weir.contracts.filter.FilterReach;
import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.QuerySort;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the statement of a query that needs several passes: the groups, joined with one more pass
 * for each calculation and for each sort by an overall measure. Use one instance per statement.
 */
final class ResultSql {
  private static final String GROUPS = "_groups";
  private static final String POSITIONS = FilterReach.POSITIONS;

  /** A CSV file has no place for notices, so these columns describe its periods. */
  private static final String INCOMPLETE_IN_FILE = "incomplete_through";

  private static final String BEGINS_IN_FILE = "data_begins";
  private static final String NOTE_IN_FILE = "comparison_note";

  private final StructuredQuery query;
  private final QueryTerms terms;
  private final SourceSql fields;
  private final ResultOptions options;
  private final GroupSql groups;
  private final GridSql grid;
  private final @Nullable TimeAxis axis;
  private final Map<String, String> tables = new LinkedHashMap<>();
  private final StringBuilder from = new StringBuilder("FROM " + GROUPS);

  /** The pass of the groups that have rows. Unless the grid adds cells, it is the result's. */
  private final String rows;

  /** The columns {@code _mN} of {@link #rows}: the query's measures, then other aggregates. */
  private final List<String> aggregates = new ArrayList<>();

  /** The column that holds the measure of each joined pass, by the pass's SQL. */
  private final Map<String, String> passes = new HashMap<>();

  ResultSql(StructuredQuery query, QueryTerms terms, SourceSql fields, ResultOptions options) {
    this.query = query;
    this.terms = terms;
    this.fields = fields;
    this.options = options;
    this.groups = new GroupSql(query, terms, fields);
    this.grid = new GridSql(query, terms, fields, options);
    this.axis = terms.axis();
    this.rows = grid.addsCells() ? GridSql.ROWS : GROUPS;
  }

  String write() {
    ExtentSql extent = axis == null ? null : new ExtentSql(query, terms, fields, axis);
    boolean hasExtent =
        extent != null
            && (options.markIncomplete() || QueryRules.looksBack(query) || grid.needsExtent());
    if (hasExtent) {
      tables.putAll(extent.tables());
    }
    tables.putAll(groups.prerequisites());
    IntStream.range(0, query.measures().size()).mapToObj(terms::measure).forEach(aggregates::add);
    // The groups precede the passes that read them, but a running total can add columns to them.
    tables.put(rows, "");
    addCells(hasExtent);
    List<String> measures = IntStream.range(0, aggregates.size()).mapToObj(this::measure).toList();
    List<String> items =
        IntStream.range(0, aggregates.size())
            .mapToObj(i -> aggregates.get(i) + " AS _m" + i)
            .toList();
    tables.put(rows, groups.aggregate(groups.all(), items, 0, true));
    List<String> columns = columns(measures);
    boolean comparesInFile = options.labels() && QueryCompiler.comparesPeriods(query);
    if (comparesInFile && options.comparisonNote() != null) {
      columns.add(SqlText.string(options.comparisonNote()) + " AS " + NOTE_IN_FILE);
    }
    if (extent != null && (options.markIncomplete() || comparesInFile)) {
      from.append("\nCROSS JOIN _extent");
      String name = options.labels() ? INCOMPLETE_IN_FILE : CompiledQuery.INCOMPLETE;
      columns.add(extent.incomplete(value(axis.dimension())) + " AS " + name);
      if (options.markBeginning() && QueryCompiler.comparesPeriods(query)) {
        String begins = options.labels() ? BEGINS_IN_FILE : CompiledQuery.BEGINS;
        columns.add(extent.begins(value(axis.dimension())) + " AS " + begins);
      }
    }
    List<String> order = order(measures);
    return fields.with(tables)
        + QueryTerms.select(columns)
        + from
        + QueryTerms.clause("ORDER BY", ", ", order);
  }

  /** Adds the passes of the compared periods, and the cells that they and the grid contribute. */
  private void addCells(boolean hasExtent) {
    if (grid.hasPeriods() && (grid.addsCells() || QueryRules.looksBack(query))) {
      tables.put("_span", grid.span(rows, hasExtent));
    }
    List<String> earlier = new ArrayList<>();
    for (int periods : axis == null ? List.<Integer>of() : QueryRules.listComparedPeriods(query)) {
      List<String> items =
          IntStream.range(0, query.measures().size())
              .filter(
                  i -> {
                    QueryMeasure measure = query.measures().get(i);
                    return measure.calculation() != null
                        && measure.calculation().comparesPeriods()
                        && QueryRules.periodsBack(measure) == periods;
                  })
              .mapToObj(i -> terms.measure(i) + " AS _m" + i)
              .collect(Collectors.toCollection(ArrayList::new));
      items.add("count(*) AS _count");
      earlier.add(earlierPass(periods));
      tables.put(earlier.getLast(), groups.aggregate(groups.all(), items, periods, true));
      joinTable(earlier.getLast(), groups.all());
    }
    if (grid.addsCells()) {
      tables.put(GROUPS, grid.cells(earlier, tables));
      joinTable(rows, groups.all());
    }
  }

  private List<String> columns(List<String> measures) {
    List<String> columns = new ArrayList<>();
    for (int i : groups.all()) {
      columns.add(cell(i) + " AS " + SqlText.name(query.dimensions().get(i).columnName()));
    }
    for (int i = 0; i < measures.size(); i++) {
      columns.add(measures.get(i) + " AS " + SqlText.name(query.measures().get(i).columnName()));
    }
    if (groups.all().stream().anyMatch(this::isMarked)) {
      columns.add(
          groups.all().stream().map(ResultSql::marker).collect(Collectors.joining(" || "))
              + " AS "
              + CompiledQuery.GROUPING);
    }
    return columns;
  }

  private boolean isMarked(int dimension) {
    return query.totals() != null || groups.hasOther(dimension);
  }

  private String cell(int dimension) {
    return options.labels() && isMarked(dimension)
        ? "CASE %s WHEN 'o' THEN 'Other' WHEN 't' THEN 'Total' ELSE CAST(%s AS VARCHAR) END"
            .formatted(marker(dimension), value(dimension))
        : value(dimension);
  }

  private String measure(int index) {
    QueryMeasure measure = query.measures().get(index);
    String stored = rows + "._m" + index;
    // A group whose values are all NULL keeps its NULL, as in a result without a grid.
    String value =
        grid.addsCells() && fields.isAdditive(measure)
            ? "CASE WHEN %s._g0 IS NULL THEN 0 ELSE %s END".formatted(rows, stored)
            : stored;
    return switch (measure.calculation()) {
      case null -> value;
      case SHARE -> {
        List<Integer> within =
            measure.within().stream()
                .map(name -> QueryRules.dimension(query, name))
                .distinct()
                .toList();
        yield value
            + " / nullif("
            + join(groups.aggregate(within, item(terms.measure(index)), 0, false), within)
            + ", 0)";
      }
      case RUNNING_TOTAL -> runningTotal(index);
      case MOVING_AVERAGE -> {
        MovingAverageSql average = new MovingAverageSql(query, terms, fields, groups, axis);
        yield join(average.write(index, GROUPS, countsEmptyAsZero(index)), average.dimensions());
      }
      case PREVIOUS_PERIOD -> previous(index);
      case CHANGE -> orZero(index, stored) + " - " + previous(index);
      case PERCENT_CHANGE ->
          "(%1$s - %2$s) / nullif(abs(%2$s), 0)".formatted(orZero(index, stored), previous(index));
    };
  }

  private String orZero(int measure, String value) {
    return fields.isAdditive(query.measures().get(measure)) ? "coalesce(" + value + ", 0)" : value;
  }

  /** With a dimension such as a year column, an earlier period may only seem to be empty. */
  private boolean countsEmptyAsZero(int measure) {
    return fields.isAdditive(query.measures().get(measure))
        && CalendarFields.listDimensions(query, axis, fields).isEmpty();
  }

  /**
   * Returns the value in the earlier period. It is NULL before the data begins, for rows without a
   * date, and for totals over all periods.
   */
  private String previous(int index) {
    if (axis == null) {
      return "CASE WHEN false THEN " + rows + "._m" + index + " END";
    }
    int periods = QueryRules.periodsBack(query.measures().get(index));
    String pass = earlierPass(periods);
    String period = axis.isRange() ? TimeRange.sql(axis.range().end()) : value(axis.dimension());
    String start = axis.shift(ExtentSql.START, periods);
    String begun = axis.isRange() ? start + " < " + period : axis.bucket(start) + " <= " + period;
    return "CASE WHEN %s IS NULL THEN NULL WHEN %s._count > 0%s THEN %s END"
        .formatted(
            period,
            pass,
            countsEmptyAsZero(index) ? " OR " + begun : "",
            orZero(index, pass + "._m" + index));
  }

  private static String earlierPass(int periods) {
    return "_earlier" + periods;
  }

  private String runningTotal(int index) {
    int along = QueryRules.findTimeAxis(query).orElse(0);
    List<Integer> partition = groups.all().stream().filter(i -> i != along).toList();
    String window =
        (partition.isEmpty()
                ? ""
                : partition.stream()
                    .map(i -> value(i) + ", " + marker(i))
                    .collect(Collectors.joining(", ", "PARTITION BY ", " ")))
            + "ORDER BY "
            + markerOrder(along)
            + ", "
            + QueryTerms.sortKey(naturalKey(along), false);
    return orZero(
        index,
        fields.measure(query.measures().get(index), call -> running(call, partition, window)));
  }

  /**
   * Accumulates an aggregate along the window. Only a quantile needs all earlier rows for each
   * group, which takes time in proportion to the rows times the groups.
   */
  private String running(AggregateCall call, List<Integer> partition, String window) {
    String over = ") OVER (" + window + ")";
    return switch (call.aggregate()) {
      case COUNT, COUNT_DISTINCT, SUM -> {
        boolean recurs = call.aggregate() == Aggregate.COUNT_DISTINCT || !call.rowKey().isEmpty();
        String added =
            recurs
                ? join(
                    groups.aggregateFirstOccurrences(positions(window), partition, call),
                    groups.all())
                : perGroup(call);
        yield "sum("
            + (call.aggregate() == Aggregate.SUM ? added : "coalesce(" + added + ", 0)")
            + over;
      }
      case MIN -> "min(" + perGroup(call) + over;
      case MAX -> "max(" + perGroup(call) + over;
      case AVERAGE ->
          "(%s / nullif(%s, 0))"
              .formatted(
                  running(call.with(Aggregate.SUM), partition, window),
                  running(call.with(Aggregate.COUNT), partition, window));
      case MEDIAN, P25, P75, P90 ->
          join(
              groups.accumulate(positions(window), partition, item(call.sql()).getFirst()),
              groups.all());
    };
  }

  /** Returns the column of the groups that holds an aggregate, and adds it if necessary. */
  private String perGroup(AggregateCall call) {
    if (!aggregates.contains(call.sql())) {
      aggregates.add(call.sql());
    }
    return rows + "._m" + aggregates.indexOf(call.sql());
  }

  private String positions(String window) {
    tables.put(
        POSITIONS, "SELECT *, row_number() OVER (" + window + ") AS _position FROM " + GROUPS);
    return POSITIONS;
  }

  private static List<String> item(String measure) {
    return List.of(measure + " AS _m");
  }

  /** Joins a pass with the groups, and returns the column of its measure. */
  private String join(String pass, List<Integer> dimensions) {
    return passes.computeIfAbsent(
        pass,
        unused -> {
          String name = "_pass" + tables.size();
          tables.put(name, pass);
          joinTable(name, dimensions);
          return name + "._m";
        });
  }

  private void joinTable(String name, List<Integer> dimensions) {
    from.append("\nLEFT JOIN ")
        .append(name)
        .append(" ON ")
        .append(GroupSql.sameGroup(GROUPS, name, dimensions));
  }

  private List<String> order(List<String> measures) {
    Map<Integer, QuerySort> sorted = new LinkedHashMap<>();
    List<String> keys = new ArrayList<>();
    for (QuerySort key : query.sort()) {
      int measure = QuerySource.indexOf(query.measures(), QueryMeasure::columnName, key.by());
      if (measure >= 0 && key.total() == null) {
        if (groups.all().size() == 1) {
          keys.add(markerOrder(0));
        }
        keys.add(QueryTerms.sortKey(measures.get(measure), key.descending()));
        continue;
      }
      int dimension = QueryRules.dimension(query, key.by());
      // With totals, the dimensions are sorted in their nesting order, whatever the order of keys.
      if (sorted.putIfAbsent(dimension, key) == null && query.totals() == null) {
        keys.addAll(dimensionOrder(dimension, key));
      }
    }
    for (int i : groups.all()) {
      if (query.totals() != null || !sorted.containsKey(i)) {
        keys.addAll(dimensionOrder(i, sorted.get(i)));
      }
    }
    return keys;
  }

  private List<String> dimensionOrder(int dimension, @Nullable QuerySort key) {
    List<String> keys = new ArrayList<>();
    if (isMarked(dimension)) {
      keys.add(markerOrder(dimension));
    }
    if (key == null && query.dimensions().get(dimension).top() != null) {
      from.append(
          "\nLEFT JOIN _top%1$s ON %2$s IS NOT DISTINCT FROM _v%1$s"
              .formatted(dimension, value(dimension)));
      keys.add("_r" + dimension);
    }
    if (key != null && key.total() != null) {
      String total =
          join(
              groups.aggregate(List.of(dimension), item(terms.plainMeasure(key.total())), 0, true),
              List.of(dimension));
      keys.add(QueryTerms.sortKey(total, key.descending()));
    }
    keys.add(
        QueryTerms.sortKey(
            naturalKey(dimension),
            key != null && key.total() == null && Boolean.TRUE.equals(key.descending())));
    return keys;
  }

  private String naturalKey(int dimension) {
    return terms.sortValue(dimension, value(dimension));
  }

  private static String markerOrder(int dimension) {
    return "strpos('vot', " + marker(dimension) + ")";
  }

  private static String value(int dimension) {
    return GROUPS + "._d" + dimension;
  }

  private static String marker(int dimension) {
    return GROUPS + "._g" + dimension;
  }
}
