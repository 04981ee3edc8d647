package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives aggregates and window functions PostgreSQL's result types. The aggregate itself stays in
 * the tree, with its clauses, where lineage and the planner expect it.
 */
final class AggregateRules {
  private final Translation translation;

  /** Whether a column may be a computed interval, whose sum takes five times as long to bind. */
  private final boolean computesIntervals;

  AggregateRules(Translation translation, Query root) {
    this.translation = translation;
    this.computesIntervals =
        root.findAll(Expr.class).stream()
            .anyMatch(each -> mayBeInterval(each) && definesColumn(each));
  }

  /** Returns null if the call needs no rule of this class. */
  @Nullable Operand rewrite(Expr.Call call, Fragment rebuilt) {
    Fragment named = rebuilt.withName(call.name());
    Operand argument =
        call.arguments().size() == 1 ? translation.get(call.arguments().getFirst()) : null;
    return switch (call.name()) {
      case "count", "count_star", "row_number", "rank", "dense_rank" ->
          Operand.of(named, Kind.INTEGER);
      case "regr_count" -> Operand.of(named.cast(Fragment.type("BIGINT")), Kind.INTEGER);
      // DuckDB returns NaN if an input is constant.
      case "corr", "regr_slope" ->
          ofPairs(
              call,
              named,
              Fragment.call("nullif", named, Fragment.string("NaN").cast(Types.DOUBLE)));
      case "covar_pop",
          "covar_samp",
          "regr_avgx",
          "regr_avgy",
          "regr_intercept",
          "regr_r2",
          "regr_sxx",
          "regr_sxy",
          "regr_syy" ->
          ofPairs(call, named, named);
      case "lag", "lead" ->
          call.arguments().size() == 3
              ? withDefault(translation.get(call.arguments()), named)
              : null;
      case "ntile" -> Operand.of(named.cast(Fragment.type("INTEGER")), Kind.INTEGER);
      case "sum", "avg" -> argument == null ? null : sumOrAverage(call, argument, named);
      // PostgreSQL finds distinct values by sorting, and queries rely on that order.
      case "array_agg", "json_agg", "jsonb_agg" ->
          call.arguments().isEmpty() ? null : Operand.of(named.withDistinctSorted());
      case "string_agg" -> call.arguments().isEmpty() ? null : join(call, named);
      case "stddev", "stddev_pop", "stddev_samp", "variance", "var_pop", "var_samp" ->
          argument == null ? null : statistic(argument, named);
      case "quantile_cont" -> argument == null ? null : Operand.of(percentile(call));
      default -> null;
    };
  }

  private Operand sumOrAverage(Expr.Call written, Operand argument, Fragment call) {
    String name = written.name();
    if (argument.kind() == Kind.DOUBLE) {
      return new Operand(inRange(call, argument), Kind.DOUBLE, null, Operand.REPEATS_MAX);
    }
    boolean intervals =
        argument.kind() == Kind.INTERVAL
            || (argument.kind() == Kind.UNKNOWN
                && (computesIntervals
                    || written.findAll(Expr.class).stream()
                        .anyMatch(AggregateRules::mayBeInterval)));
    Operand summand = intervals ? argument.in("pg_op_summand", argument.kind()) : argument;
    Fragment total = call.withArguments(List.of(summand.sql())).withName("sum");
    Fragment result;
    if (name.equals("avg")) {
      result = inRange(total, summand);
    } else if (summand.kind().mayBeFloat()) {
      result = checked("pg_op_checked_total", total, summand);
    } else {
      result = Fragment.call("pg_op_sum", total, total.withName("min"));
    }
    if (intervals) {
      result = Fragment.call("pg_op_total", result, call.withName("list"));
    }
    if (name.equals("avg")) {
      result =
          Fragment.call(
              intervals ? "pg_op_divide_once" : "pg_op_average", result, call.withName("count"));
    }
    Kind kind =
        argument.kind() == Kind.NUMERIC || argument.kind() == Kind.INTERVAL
            ? argument.kind()
            : Kind.UNKNOWN;
    return new Operand(result, kind, null, Operand.REPEATS_MAX);
  }

  private static Operand statistic(Operand argument, Fragment call) {
    Fragment result =
        Fragment.call("pg_op_statistic", inRange(call, argument), call.withName("min"));
    return new Operand(result, Kind.UNKNOWN, null, Operand.REPEATS_MAX);
  }

  private @Nullable Operand ofPairs(Expr.Call written, Fragment call, Fragment result) {
    if (written.arguments().size() != 2) {
      return null;
    }
    Fragment magnitude =
        Fragment.call("pg_op_pair_magnitude", Operand.sql(translation.get(written.arguments())));
    return new Operand(
        Fragment.call("pg_op_checked_pairs", result, max(call, magnitude)),
        Kind.DOUBLE,
        null,
        Operand.REPEATS_MAX);
  }

  /** Makes an aggregate of one argument fail if it overflows. */
  private static Fragment inRange(Fragment call, Operand argument) {
    return argument.kind().mayBeFloat() ? checked("pg_op_checked_aggregate", call, argument) : call;
  }

  private static Fragment checked(String macro, Fragment call, Operand argument) {
    Fragment peak = max(call, Fragment.call("pg_op_magnitude", argument.sql()));
    return Operand.guarded(macro, Kind.UNKNOWN, argument.with(call, Kind.UNKNOWN), Operand.of(peak))
        .sql();
  }

  /** Returns the maximum of a value over the rows that an aggregate reads. */
  private static Fragment max(Fragment call, Fragment value) {
    return call.withName("max").withArguments(List.of(value)).withoutDistinct();
  }

  /** DuckDB converts the default to the type of the value, and not both to a common type. */
  private static @Nullable Operand withDefault(List<Operand> arguments, Fragment call) {
    Operand fallback = arguments.getLast();
    if (fallback.asNumber().kind() == Kind.NUMERIC) {
      fallback = UntypedLiterals.read(fallback, arguments.getFirst());
    }
    if (!fallback.kind().mayBeDecimal() && fallback.kind() != Kind.DOUBLE) {
      return null;
    }
    Fragment value = Choices.withCommonType(arguments.getFirst().sql(), fallback);
    return Operand.of(call.withArguments(List.of(value, arguments.get(1).sql(), fallback.sql())));
  }

  /** DuckDB joins binary strings in their escaped form, which a cast converts back. */
  private Operand join(Expr.Call call, Fragment named) {
    List<Operand> arguments = translation.get(call.arguments());
    Operand value = arguments.getFirst();
    Fragment joined = withSeparator(call, named).withDistinctSorted();
    if (arguments.size() != 2 || (value.kind() != Kind.UNKNOWN && value.kind() != Kind.OTHER)) {
      return Operand.of(joined);
    }
    String separator = arguments.getLast().string();
    if (separator != null && separator.matches("\\\\x(\\p{XDigit}{2})*+")) {
      Fragment read = Fragment.call("pg_op_separator", Fragment.string(separator), value.sql());
      joined = joined.withArguments(List.of(value.sql(), read));
    } else if (arguments.getLast().kind() == Kind.OTHER) {
      joined =
          joined.withArguments(List.of(value.sql(), arguments.getLast().sql().cast(Types.TEXT)));
    }
    Fragment sample = named.withName("min").withArguments(List.of(value.sql()));
    return new Operand(
        Fragment.call("pg_op_joined", joined, sample), Kind.UNKNOWN, null, Operand.REPEATS_MAX);
  }

  /** In PostgreSQL, a NULL separator is an empty one. */
  private Fragment withSeparator(Expr.Call call, Fragment named) {
    List<Operand> arguments = translation.get(call.arguments());
    return arguments.size() == 2 && arguments.getLast().kind() == Kind.NULL
        ? named.withArguments(List.of(arguments.getFirst().sql(), Fragment.string("")))
        : named;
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

  private static boolean definesColumn(Expr expression) {
    Node outer = expression;
    while (outer.parent() instanceof Expr parent) {
      outer = parent;
    }
    return outer.parent() instanceof Query.Select select
        ? select.parent() != null && outer != select.where()
        : !(outer.parent() instanceof FromItem.Join);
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
    return (expression instanceof Expr.Cast cast && cast.type().name().endsWith("INTERVAL"))
        || DateTimeRules.isCountOfUnits(expression);
  }
}
