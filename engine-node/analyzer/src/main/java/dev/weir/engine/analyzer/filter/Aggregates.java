package dev.weir.engine.analyzer.filter;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes the common aggregate functions in a SELECT. Pure functions. */
final class Aggregates {
  /** Aggregates that measure their rows, and therefore mark a table as facts. */
  private static final Set<String> MEASURES =
      Set.of(
          """
          approx_count_distinct approx_quantile avg corr count count_if count_star countif favg fsum
          kahan_sum mad mean median product quantile quantile_cont quantile_disc stddev stddev_pop
          stddev_samp sum var_pop var_samp variance"""
              .split("\\s"));

  /** Aggregates that pick or collect values, as is also done with the columns of a dimension. */
  private static final Set<String> OTHERS =
      Set.of(
          """
          any_value arbitrary arg_max arg_min argmax argmin array_agg bool_and bool_or first
          group_concat histogram last list listagg max max_by min min_by mode string_agg"""
              .split("\\s"));

  private Aggregates() {}

  /** Returns whether the rows of a SELECT are groups of its input rows. */
  static boolean summarizes(Query.Select select) {
    return select.grouping() != Query.Grouping.NONE
        || calls(select)
            .anyMatch(call -> MEASURES.contains(call.name()) || OTHERS.contains(call.name()));
  }

  /** Lists the sums, counts, averages and similar calls of a SELECT. */
  static List<Expr.Call> measures(Query.Select select) {
    return calls(select).filter(call -> MEASURES.contains(call.name())).toList();
  }

  private static Stream<Expr.Call> calls(Query.Select select) {
    return Stream.concat(select.items().stream(), Stream.ofNullable(select.having()))
        .flatMap(item -> Expr.findOwn(item, Expr.Call.class).stream())
        .filter(call -> !call.window());
  }
}
