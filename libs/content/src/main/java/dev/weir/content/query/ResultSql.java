package dev.weir.content.query;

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
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the statement of a query that needs several passes: the groups, joined with one more pass
 * for each calculation and for each sort by an overall measure. Use one instance per statement.
 */
final class ResultSql {
  private static final String GROUPS = "_groups";
  private static final String POSITIONS = "_positions";

  private final StructuredQuery query;
  private final QueryTerms terms;
  private final SourceSql fields;
  private final GroupSql groups;
  private final boolean labels;
  private final Map<String, String> tables;
  private final StringBuilder from = new StringBuilder("FROM " + GROUPS);

  /** The columns {@code _mN} of the groups: the query's measures, then other aggregates. */
  private final List<String> aggregates = new ArrayList<>();

  /** The column that holds the measure of each joined pass, by the pass's SQL. */
  private final Map<String, String> passes = new HashMap<>();

  /**
   * @param labels whether the cells of "Other" and of totals contain a label instead of NULL
   */
  ResultSql(StructuredQuery query, QueryTerms terms, SourceSql fields, boolean labels) {
    this.query = query;
    this.terms = terms;
    this.fields = fields;
    this.labels = labels;
    this.groups = new GroupSql(query, terms, fields);
    this.tables = groups.prerequisites();
  }

  String write() {
    IntStream.range(0, query.measures().size()).mapToObj(terms::measure).forEach(aggregates::add);
    // The groups precede the passes that read them, but a running total can add columns to them.
    tables.put(GROUPS, "");
    List<String> measures = IntStream.range(0, aggregates.size()).mapToObj(this::measure).toList();
    List<String> items =
        IntStream.range(0, aggregates.size())
            .mapToObj(i -> aggregates.get(i) + " AS _m" + i)
            .toList();
    tables.put(GROUPS, groups.aggregate(groups.all(), items, 0, true));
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
    List<String> order = order(measures);
    return fields.with(tables)
        + QueryTerms.select(columns)
        + from
        + QueryTerms.clause("ORDER BY", ", ", order);
  }

  private boolean isMarked(int dimension) {
    return query.totals() != null || groups.hasOther(dimension);
  }

  private String cell(int dimension) {
    return labels && isMarked(dimension)
        ? "CASE %s WHEN 'o' THEN 'Other' WHEN 't' THEN 'Total' ELSE CAST(%s AS VARCHAR) END"
            .formatted(marker(dimension), value(dimension))
        : value(dimension);
  }

  private String measure(int index) {
    QueryMeasure measure = query.measures().get(index);
    String value = GROUPS + "._m" + index;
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
      case RUNNING_TOTAL, MOVING_AVERAGE -> runningTotal(index);
      case PREVIOUS_PERIOD -> previous(index);
      case CHANGE -> value + " - " + previous(index);
      case PERCENT_CHANGE ->
          "(%1$s - %2$s) / nullif(abs(%2$s), 0)".formatted(value, previous(index));
    };
  }

  private String previous(int index) {
    int periods = Objects.requireNonNullElse(query.measures().get(index).periods(), 1);
    String earlier =
        join(
            groups.aggregate(groups.all(), item(terms.measure(index)), periods, true),
            groups.all());
    // Rows without a date, and totals over all periods, have no previous period.
    return "CASE WHEN "
        + value(QueryRules.findTimeAxis(query).orElseThrow())
        + " IS NOT NULL THEN "
        + earlier
        + " END";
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
    return fields.measure(query.measures().get(index), call -> running(call, partition, window));
  }

  /**
   * Accumulates an aggregate along the window. Only a quantile needs all earlier rows for each
   * group, which takes time in proportion to the rows times the groups.
   */
  private String running(AggregateCall call, List<Integer> partition, String window) {
    String over = ") OVER (" + window + ")";
    return switch (call.aggregate()) {
      case COUNT, SUM -> "sum(" + perGroup(call) + over;
      case MIN -> "min(" + perGroup(call) + over;
      case MAX -> "max(" + perGroup(call) + over;
      case AVERAGE ->
          "(%s / nullif(%s, 0))"
              .formatted(
                  running(call.with(Aggregate.SUM), partition, window),
                  running(call.with(Aggregate.COUNT), partition, window));
      case COUNT_DISTINCT -> {
        String firsts = groups.countFirstOccurrences(positions(window), partition, call);
        yield "sum(coalesce(" + join(firsts, groups.all()) + ", 0)" + over;
      }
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
    return GROUPS + "._m" + aggregates.indexOf(call.sql());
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
          from.append("\nLEFT JOIN ")
              .append(name)
              .append(" ON ")
              .append(GroupSql.sameGroup(GROUPS, name, dimensions));
          return name + "._m";
        });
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
    return BucketSql.sortKey(value(dimension), query.dimensions().get(dimension).grain());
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
