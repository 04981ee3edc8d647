package dev.weir.content.query;

import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryTotals;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.query.TopValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes the aggregations of a query that needs several passes. Every pass aggregates source rows,
 * never the result of another pass, so averages, distinct counts and ratios stay correct.
 *
 * <p>A pass has the columns {@code _dN} and {@code _gN} for each of its dimensions: the value, and
 * the marker of {@link CompiledQuery#GROUPING}.
 */
final class GroupSql {
  private static final String RETAINED = "_retained";

  private final StructuredQuery query;
  private final QueryTerms terms;
  private final SourceSql fields;
  private final List<Integer> all;

  GroupSql(StructuredQuery query, QueryTerms terms, SourceSql fields) {
    this.query = query;
    this.terms = terms;
    this.fields = fields;
    this.all = IntStream.range(0, query.dimensions().size()).boxed().toList();
  }

  /** Returns the positions of all dimensions. */
  List<Integer> all() {
    return all;
  }

  /**
   * Returns the tables that the passes read: the groups that pass the measure filters, and ranks.
   */
  Map<String, String> prerequisites() {
    Map<String, String> tables = new LinkedHashMap<>();
    List<String> values = terms.dimensions(0);
    if (!terms.having().isEmpty()) {
      tables.put(
          RETAINED,
          QueryTerms.select(all.stream().map(i -> values.get(i) + " AS _k" + i).toList())
              + fields.from()
              + terms.where(0)
              + QueryTerms.clause("GROUP BY", ", ", values)
              + terms.having());
    }
    for (int i : all) {
      TopValues top = query.dimensions().get(i).top();
      if (top != null) {
        String order =
            QueryTerms.sortKey(terms.plainMeasure(top.by()), !Boolean.TRUE.equals(top.ascending()))
                + ", "
                + QueryTerms.sortKey(values.get(i), false);
        tables.put(
            "_top" + i,
            QueryTerms.select(
                    List.of(
                        values.get(i) + " AS _v" + i,
                        "row_number() OVER (ORDER BY " + order + ") AS _r" + i))
                + fields.from()
                + retainedJoin(0)
                + terms.where(0)
                + "\nGROUP BY "
                + values.get(i)
                + "\nORDER BY _r"
                + i
                + "\nLIMIT "
                + top.count());
      }
    }
    return tables;
  }

  /**
   * Writes one pass.
   *
   * @param dimensions the dimensions to group by, with the totals that the query has for them
   * @param measures the select items that follow the dimensions
   * @param shownOnly whether to omit the rows of groups that measure filters or {@code top} remove
   */
  String aggregate(
      List<Integer> dimensions, List<String> measures, int periodsBack, boolean shownOnly) {
    return pass(
        dimensions, measures, periodsBack, from(periodsBack, shownOnly) + terms.where(periodsBack));
  }

  /** Writes a pass over all rows that match other conditions than those of the query. */
  String aggregateWhere(List<Integer> dimensions, String measure, List<String> conditions) {
    return pass(
        dimensions,
        List.of(measure),
        0,
        from(0, false) + QueryTerms.clause("WHERE", "\n  AND ", conditions));
  }

  private String pass(
      List<Integer> dimensions, List<String> measures, int periodsBack, String rows) {
    List<String> columns = new ArrayList<>();
    for (int i : dimensions) {
      String key = key(i, periodsBack);
      columns.add(key + " AS _d" + i);
      columns.add(
          (query.totals() == null
                  ? marker(i)
                  : "CASE WHEN GROUPING(" + key + ") = 1 THEN 't' ELSE " + marker(i) + " END")
              + " AS _g"
              + i);
    }
    columns.addAll(measures);
    List<String> sets =
        groupingSets().stream()
            .map(
                set ->
                    set.stream()
                        .filter(dimensions::contains)
                        .sorted()
                        .map(i -> key(i, periodsBack) + (hasOther(i) ? ", _r" + i : ""))
                        .collect(Collectors.joining(", ")))
            .distinct()
            .toList();
    String groupBy =
        sets.size() == 1
            ? sets.getFirst()
            : sets.stream().collect(Collectors.joining("), (", "GROUPING SETS ((", "))"));
    return QueryTerms.select(columns)
        + rows
        + (dimensions.isEmpty() ? "" : "\nGROUP BY " + groupBy);
  }

  /**
   * Writes a pass that aggregates, for each group, its rows and those of the groups before it.
   *
   * @param positions a table with the groups and their {@code _position} in their partition
   */
  String accumulate(String positions, List<Integer> partition, String measure) {
    List<String> keys = keys("_later", all);
    return QueryTerms.select(Stream.concat(keys.stream(), Stream.of(measure)).toList())
        + fromWithPositions(positions)
        + "\nJOIN "
        + positions
        + " AS _later ON "
        + sameGroup("_own", "_later", partition)
        + " AND _own._position <= _later._position"
        + terms.where(0)
        + QueryTerms.clause("GROUP BY", ", ", keys);
  }

  /**
   * Writes a pass that counts or sums, for each group, the distinct values or joined rows that no
   * group before it has. A group without any has no row.
   *
   * @param positions as for {@link #accumulate}
   */
  String aggregateFirstOccurrences(String positions, List<Integer> partition, AggregateCall call) {
    List<String> own = keys("_own", partition);
    String first =
        "%s AS _value, min(_own._position) FILTER (WHERE %s) AS _position"
            .formatted(call.value(), call.contributes());
    String total = call.aggregate() == Aggregate.SUM ? "sum(_value) AS _m" : "count(*) AS _m";
    List<String> keys = keys("_first", all);
    return QueryTerms.select(Stream.concat(keys.stream(), Stream.of(total)).toList())
        + "FROM (\n"
        + QueryTerms.select(Stream.concat(own.stream(), Stream.of(first)).toList())
        + fromWithPositions(positions)
        + terms.where(0)
        + QueryTerms.clause(
            "GROUP BY",
            ", ",
            Stream.of(own, call.rowKey(), List.of(call.value())).flatMap(List::stream).toList())
        + "\n) AS _values\nJOIN "
        + positions
        + " AS _first ON "
        + sameGroup("_values", "_first", partition)
        + " AND _values._position = _first._position"
        + QueryTerms.clause("GROUP BY", ", ", keys);
  }

  /** Joins each source row with its group, as {@code _own}. */
  private String fromWithPositions(String positions) {
    return from(0, true)
        + all.stream()
            .map(
                i ->
                    "%s IS NOT DISTINCT FROM _own._d%2$s AND %3$s = _own._g%2$s"
                        .formatted(key(i, 0), i, marker(i)))
            .collect(Collectors.joining(" AND ", "\nJOIN " + positions + " AS _own ON ", ""));
  }

  static List<String> keys(String table, List<Integer> dimensions) {
    return dimensions.stream()
        .flatMap(i -> Stream.of(table + "._d" + i, table + "._g" + i))
        .toList();
  }

  /** Returns the condition that rows of two passes agree on these dimensions. */
  static String sameGroup(String left, String right, List<Integer> dimensions) {
    return dimensions.isEmpty()
        ? "true"
        : dimensions.stream()
            .map(
                i ->
                    "%1$s._d%3$s IS NOT DISTINCT FROM %2$s._d%3$s AND %1$s._g%3$s = %2$s._g%3$s"
                        .formatted(left, right, i))
            .collect(Collectors.joining(" AND "));
  }

  boolean hasOther(int dimension) {
    TopValues top = query.dimensions().get(dimension).top();
    return top != null && top.combinesOther();
  }

  private String key(int dimension, int periodsBack) {
    return hasOther(dimension) ? "_v" + dimension : terms.dimensions(periodsBack).get(dimension);
  }

  private String marker(int dimension) {
    return hasOther(dimension)
        ? "CASE WHEN _r" + dimension + " IS NULL THEN 'o' ELSE 'v' END"
        : "'v'";
  }

  private String from(int periodsBack, boolean shownOnly) {
    StringBuilder from =
        new StringBuilder(fields.from() + (shownOnly ? retainedJoin(periodsBack) : ""));
    for (int i : all) {
      if (hasOther(i) || (shownOnly && query.dimensions().get(i).top() != null)) {
        from.append(hasOther(i) ? "\nLEFT JOIN" : "\nJOIN")
            .append(
                " _top%1$s ON %2$s IS NOT DISTINCT FROM _v%1$s"
                    .formatted(i, terms.dimensions(periodsBack).get(i)));
      }
    }
    return from.toString();
  }

  private String retainedJoin(int periodsBack) {
    List<String> values = terms.dimensions(periodsBack);
    return terms.having().isEmpty()
        ? ""
        : QueryTerms.clause(
            "JOIN " + RETAINED + " ON",
            " AND ",
            all.stream().map(i -> values.get(i) + " IS NOT DISTINCT FROM _k" + i).toList());
  }

  /** Combines each level of the pivot's rows with each level of its columns. */
  private List<List<Integer>> groupingSets() {
    QueryTotals totals = query.totals();
    if (totals == null) {
      return List.of(all);
    }
    List<Integer> columns =
        totals.columns().stream()
            .map(name -> QueryRules.dimension(query, name))
            .distinct()
            .sorted()
            .toList();
    List<Integer> rows = all.stream().filter(i -> !columns.contains(i)).toList();
    boolean subtotals = !Boolean.FALSE.equals(totals.subtotals());
    return levels(rows, subtotals)
        .flatMap(
            row ->
                levels(columns, subtotals)
                    .map(column -> Stream.concat(row.stream(), column.stream()).toList()))
        .toList();
  }

  private static Stream<List<Integer>> levels(List<Integer> axis, boolean subtotals) {
    return IntStream.rangeClosed(0, axis.size())
        .filter(size -> subtotals || size == 0 || size == axis.size())
        .mapToObj(size -> axis.subList(0, size));
  }
}
