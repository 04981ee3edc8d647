package dev.weir.engine.analyzer.postgres;

import dev.weir.engine.analyzer.postgres.Operand.Kind;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives aggregates and window functions PostgreSQL's result types. The aggregate itself stays in
 * the tree, with its clauses, where lineage and the planner expect it.
 */
final class AggregateRules {
  private final Translation translation;

  /** No table has an interval column, so few statements need the costlier sum that allows one. */
  private final boolean computesIntervals;

  AggregateRules(Translation translation, Query root) {
    this.translation = translation;
    this.computesIntervals =
        root.findAll(Expr.class).stream().anyMatch(AggregateRules::mayBeInterval);
  }

  /** Returns null if the call needs no rule of this class. */
  @Nullable Operand rewrite(Expr.Call call, Fragment rebuilt) {
    Fragment named = rebuilt.withName(call.name());
    Operand argument =
        call.arguments().size() == 1 ? translation.get(call.arguments().getFirst()) : null;
    return switch (call.name()) {
      case "count", "count_star", "row_number", "rank", "dense_rank" ->
          Operand.of(named, Kind.INTEGER);
      case "ntile" -> Operand.of(named.cast(Fragment.type("INTEGER")), Kind.INTEGER);
      case "sum", "avg" -> argument == null ? null : sumOrAverage(call.name(), argument, named);
      // PostgreSQL finds distinct values by sorting, and queries rely on that order.
      case "array_agg", "string_agg", "json_agg", "jsonb_agg" ->
          call.arguments().isEmpty() ? null : Operand.of(named.withDistinctSorted());
      case "quantile_cont" -> argument == null ? null : Operand.of(percentile(call));
      default -> null;
    };
  }

  private Operand sumOrAverage(String name, Operand argument, Fragment call) {
    if (argument.kind() == Kind.DOUBLE) {
      return Operand.of(call, Kind.DOUBLE);
    }
    Fragment total = call.withName("sum");
    if (argument.kind() == Kind.INTERVAL
        || (computesIntervals && argument.kind() == Kind.UNKNOWN)) {
      Fragment numbers =
          total.withArguments(List.of(Fragment.call("pg_op_summand", argument.sql())));
      total = Fragment.call("pg_op_total", numbers, call.withName("list"));
    }
    Fragment result =
        name.equals("sum")
            ? Fragment.call("pg_op_sum", total, call.withName("min"))
            : Fragment.call("pg_op_divide_once", total, call.withName("count"));
    Kind kind =
        argument.kind() == Kind.NUMERIC || argument.kind() == Kind.INTERVAL
            ? argument.kind()
            : Kind.UNKNOWN;
    return new Operand(result, kind, null, Operand.REPEATS_MAX);
  }

  private Fragment percentile(Expr.Call call) {
    for (Node child : call.children()) {
      if (child instanceof Query.OrderBy order) {
        order
            .keys()
            .forEach(
                key ->
                    translation.set(
                        key, translation.get(key).in("pg_op_continuous", Kind.UNKNOWN)));
        translation.set(order, Operand.of(translation.rebuild(order)));
      }
    }
    return translation.rebuild(call).withName(call.name());
  }

  /** An interval that is directly added to a point in time does not count. */
  private static boolean mayBeInterval(Expr expression) {
    if (expression instanceof Expr.Call call
        && call.name().equals("-")
        && call.arguments().size() == 2) {
      return call.arguments().stream().noneMatch(AggregateRules::isAmount);
    }
    boolean source =
        isIntervalCast(expression)
            || (expression instanceof Expr.Call call
                && call.name().matches("age|make_interval|justify_.*"));
    return source
        && !(expression.parent() instanceof Expr.Call parent && parent.name().matches("[+-]"));
  }

  private static boolean isAmount(Expr operand) {
    return isIntervalCast(operand)
        || (operand instanceof Expr.Literal literal && literal.kind() != Expr.LiteralKind.STRING)
        || (operand instanceof Expr.Call call && call.name().matches("[*/]"));
  }

  private static boolean isIntervalCast(Expr expression) {
    return expression instanceof Expr.Cast cast && cast.type().name().endsWith("INTERVAL");
  }
}
