package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Splits the aggregate calls of one SELECT into partials and their combination. Not thread-safe.
 */
final class PartialAggregates {
  private static final Set<String> FUNCTIONS =
      Set.of(
          "count",
          "count_star",
          "count_if",
          "countif",
          "sum",
          "min",
          "max",
          "avg",
          "mean",
          "bool_and",
          "bool_or",
          "median",
          "quantile",
          "quantile_cont",
          "quantile_disc");

  final Set<String> partials = new HashSet<>(Set.of(RollupShape.ROW_COUNT));
  final List<WeightedQuantile> quantiles = new ArrayList<>();

  private final TermReader terms;
  private final TermTypes types;
  private final KeySet keys;

  PartialAggregates(TermReader terms, TermTypes types, KeySet keys) {
    this.terms = terms;
    this.types = types;
    this.keys = keys;
  }

  static boolean isAggregate(Expr.Call call) {
    return !call.window()
        && (FUNCTIONS.contains(call.name()) || isIntervalList(call) || isAggregatedSet(call));
  }

  /** The PostgreSQL dialect passes a sum's inputs as a list, which it reads only for intervals. */
  private static boolean isIntervalList(Expr.Call call) {
    return call.name().equals("list")
        && call.parent() instanceof Expr.Call total
        && total.name().equals("pg_op_total")
        && total.arguments().getLast() == call;
  }

  /** A model counts each joined row once by aggregating a list, whose order is then irrelevant. */
  private static boolean isAggregatedSet(Expr.Call call) {
    return call.name().equals("list")
        && call.isOnlyDistinct()
        && call.parent() instanceof Expr.Call values
        && values.name().equals("list_transform")
        && values.arguments().getLast() instanceof Expr.Lambda lambda
        && lambda.parameters() instanceof Expr.Column
        && values.parent() instanceof Expr.Call total
        && total.name().equals("list_aggregate")
        && total.arguments().size() > 1
        && total.arguments().get(1) instanceof Expr.Literal function
        && FUNCTIONS.contains(function.text());
  }

  /** Returns whether a SELECT groups its rows or selects a supported aggregate. */
  static boolean occurIn(Query.Select select) {
    boolean found = select.grouping() != Query.Grouping.NONE || select.having() != null;
    for (Expr item : select.items()) {
      found = found || occurWithin(item);
    }
    return found;
  }

  static boolean occurWithin(Node node) {
    boolean found = node instanceof Expr.Call call && isAggregate(call);
    for (Node child : node.children()) {
      found = found || (!(child instanceof Query) && occurWithin(child));
    }
    return found;
  }

  /** Adds the partials of a call, and returns the writer of its replacement. */
  Function<StoredColumns, String> split(Expr.Call call) {
    String name = call.name();
    if (TermReader.isMethod(call) || !String.join("", call.argumentNames()).isEmpty()) {
      throw TermReader.unsupported(call);
    }
    Term filter = call.filter() == null ? null : terms.require(call.filter());
    if (name.equals("median") || name.startsWith("quantile")) {
      return quantile(call, filter);
    } else if (call.arguments().isEmpty()
        && (name.equals("count") || name.equals("count_star"))
        && !call.modified()) {
      return partial("count", "*", filter);
    } else if (call.arguments().size() != 1 || (call.modified() && !call.isOnlyDistinct())) {
      throw TermReader.unsupported(call);
    }
    Term value = storable(terms.require(call.arguments().getFirst()));
    if (call.modified() && !isIntervalList(call)) {
      return distinct(name, value, filter);
    } else if (name.equals("count")) {
      return partial(name, value.sql(), filter);
    }
    String type = types.of(value);
    boolean supported =
        switch (name) {
          case "min", "max" -> KeySet.fits(type, true);
          case "bool_and", "bool_or", "count_if", "countif" -> type.equals("BOOLEAN");
          default -> TermTypes.isNumber(type);
        };
    if (!supported || value.sql().equals("NULL")) {
      throw new Refusal("rollups do not support " + name + " for the type of its argument");
    }
    return switch (name) {
      case "min", "bool_and" -> partial("min", value.sql(), filter);
      case "max", "bool_or" -> partial("max", value.sql(), filter);
      case "sum" -> partial(name, value.sql(), filter);
      case "count_if", "countif" -> partial("sum", Term.cast(value, "INTEGER").sql(), filter);
      case "avg", "mean" -> average(call, value, type, filter);
      case "list" -> _ -> "CAST(NULL AS " + type + "[])";
      default -> throw TermReader.unsupported(call);
    };
  }

  private Function<StoredColumns, String> partial(
      String function, String value, @Nullable Term filter) {
    Term late = filter != null && filter.variable() ? filter : null;
    if (late != null) {
      keys.addCondition(late);
    }
    String partial = add(function, value, late == null ? filter : null);
    return stored ->
        RollupShape.combine(function, stored.shape().columnOf(partial), clause(late, stored));
  }

  private String add(String function, String value, @Nullable Term filter) {
    String input =
        "(" + value + ")" + (filter == null ? "" : " FILTER (WHERE " + filter.sql() + ")");
    partials.add(function + input);
    if (function.equals("sum")) {
      partials.add("count" + input);
    }
    return function + input;
  }

  /**
   * DuckDB's finalizer divides in extended precision. Its optimizer substitutes a quotient of
   * doubles, which can differ in the last bit: always for a plain average without groups, and
   * otherwise depending on other aggregates and on statistics.
   */
  private Function<StoredColumns, String> average(
      Expr.Call call, Term value, String type, @Nullable Term filter) {
    Function<StoredColumns, String> sum = partial("sum", value.sql(), filter);
    Function<StoredColumns, String> count = partial("count", value.sql(), filter);
    if (TermTypes.isFloat(type)
        || (call.name().equals("avg") && filter == null && isUngrouped(call))) {
      return stored -> "(" + sum.apply(stored) + " / " + count.apply(stored) + ")";
    }
    String overload = type.equals("TINYINT") ? "BIGINT" : type;
    // The state of a decimal holds its digits without the point.
    String digits =
        TermTypes.isDecimal(type) ? "CAST(replace(CAST(%s AS VARCHAR), '.', '') AS HUGEINT)" : "%s";
    return stored ->
        "finalize(to_aggregate_state({'count': %s, 'value': coalesce(%s, 0)}, 'avg', ['%s']))"
            .formatted(count.apply(stored), digits.formatted(sum.apply(stored)), overload);
  }

  private static boolean isUngrouped(Expr.Call call) {
    Node select = call;
    while (!(select instanceof Query)) {
      select = select.parent();
    }
    return select instanceof Query.Select owner && owner.grouping() == Query.Grouping.NONE;
  }

  private Function<StoredColumns, String> distinct(
      String function, Term value, @Nullable Term filter) {
    keys.addValue(value, true);
    if (filter != null) {
      keys.addValue(filter, false);
    }
    return stored ->
        function + "(DISTINCT " + stored.write(value, true) + ")" + clause(filter, stored);
  }

  private Function<StoredColumns, String> quantile(Expr.Call call, @Nullable Term filter) {
    List<Expr> arguments = new ArrayList<>(call.arguments());
    Expr ordered = call.findOnlyAscendingKey();
    if (ordered != null) {
      arguments.addFirst(ordered);
    }
    boolean median = call.name().equals("median");
    if (arguments.size() != (median ? 1 : 2) || (call.modified() && (median || ordered == null))) {
      throw TermReader.unsupported(call);
    }
    Term value = storable(terms.require(arguments.getFirst()));
    String fraction = median ? "0.5" : terms.require(arguments.getLast()).sql();
    if (!value.readsRows() || !WeightedQuantile.supports(call.name(), types.of(value), fraction)) {
      throw TermReader.unsupported(call);
    }
    keys.addValue(value, true);
    String weight = add("count", value.sql(), filter == null ? null : storable(filter));
    WeightedQuantile quantile =
        new WeightedQuantile(quantiles.size(), call.name(), value, weight, fraction);
    quantiles.add(quantile);
    return quantile::write;
  }

  private static Term storable(Term term) {
    Refusal.unless(
        !term.variable(), "the input of an aggregate depends on a parameter or the current time");
    return term;
  }

  private static String clause(@Nullable Term filter, StoredColumns stored) {
    return filter == null ? "" : " FILTER (WHERE " + stored.write(filter, false) + ")";
  }
}
