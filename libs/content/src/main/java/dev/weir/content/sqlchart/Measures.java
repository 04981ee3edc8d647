package dev.weir.content.sqlchart;

import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Recognizes the aggregates in a select list. Pure functions. */
final class Measures {
  private static final Map<String, Aggregate> FORMS =
      Map.of(
          "count ( _ )", Aggregate.COUNT,
          "count ( DISTINCT _ )", Aggregate.COUNT_DISTINCT,
          "sum ( _ )", Aggregate.SUM,
          "avg ( _ )", Aggregate.AVERAGE,
          "median ( _ )", Aggregate.MEDIAN,
          "min ( _ )", Aggregate.MIN,
          "max ( _ )", Aggregate.MAX,
          "quantile_cont ( _ , 0.25 )", Aggregate.P25,
          "quantile_cont ( _ , 0.75 )", Aggregate.P75,
          "quantile_cont ( _ , 0.9 )", Aggregate.P90);
  private static final Set<String> FUNCTIONS =
      Set.of(
          "COUNT",
          "SUM",
          "AVG",
          "MEAN",
          "MEDIAN",
          "MIN",
          "MAX",
          "MODE",
          "STDDEV",
          "VARIANCE",
          "QUANTILE",
          "QUANTILE_CONT",
          "QUANTILE_DISC",
          "APPROX_COUNT_DISTINCT",
          "ANY_VALUE",
          "ARG_MIN",
          "ARG_MAX");

  /** With these words, an aggregate reads other rows than those of its group, or only some. */
  private static final Set<String> OTHER_ROWS =
      Set.of("SELECT", "FROM", "OVER", "FILTER", "COUNT_IF");

  private Measures() {}

  /** Returns whether an expression aggregates exactly the rows of its group. */
  static boolean aggregatesGroup(TokenSpan expression) {
    return !expression.containsWord(OTHER_ROWS)
        && IntStream.range(0, expression.size())
            .anyMatch(i -> expression.is(i + 1, "(") && expression.get(i).isWordIn(FUNCTIONS));
  }

  /** Converts an entry of a select list; empty unless it is a plain aggregate of a column. */
  static Optional<QueryMeasure> convert(Select.Item item, Select select) {
    if (item.expression().match("count ( * )").isPresent()) {
      return Optional.of(
          new QueryMeasure(Aggregate.COUNT, null, null, item.alias(), null, List.of(), null));
    }
    return FORMS.entrySet().stream()
        .flatMap(
            form ->
                item
                    .expression()
                    .match(form.getKey())
                    .flatMap(parts -> ColumnReference.of(parts.getFirst()))
                    .filter(column -> Relation.of(column, select).isPresent())
                    .map(
                        column ->
                            new QueryMeasure(
                                form.getValue(),
                                column.name(),
                                null,
                                item.alias(),
                                null,
                                List.of(),
                                null))
                    .stream())
        .findFirst();
  }
}
