package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.literal.ArrayLiteral;
import dev.weir.engine.dialect.literal.IntervalLiteral;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rewrites subscripts, ANY, series, and array literals without a cast. */
final class ArrayRules {
  private final Translation translation;

  ArrayRules(Translation translation) {
    this.translation = translation;
  }

  /** Converts a string literal where only an array is valid. */
  static Fragment asList(Operand array) {
    String text = array.string();
    return text == null ? array.sql() : ArrayLiteral.parse(text).toList(Fragment::string);
  }

  /** Converts a string literal that is an array if the other operand is one. */
  static Operand asTypeOf(Operand value, Operand other) {
    ArrayLiteral array = ArrayLiteral.find(value.string());
    if (array == null || (other.kind() != Kind.UNKNOWN && other.kind() != Kind.OTHER)) {
      return value;
    }
    Fragment literal =
        Fragment.call("pg_op_literal", value.sql(), array.toList(Fragment::string), other.sql());
    return new Operand(literal, Kind.UNKNOWN, null, other.repeats() + 1);
  }

  /**
   * Marks the parameter of {@code array_append} or {@code array_prepend}, so that it gets the type
   * of the array's numbers, dates or timestamps. A guessed type would convert every element.
   * Returns null if the call stays as it is.
   */
  @Nullable Operand extend(Expr.Call call) {
    if (!addsParameter(call)) {
      return null;
    }
    Expr innermost = call;
    while (innermost instanceof Expr.Call inner && addsParameter(inner)) {
      innermost = inner.arguments().get(indexOfArray(inner));
    }
    // The mark repeats the array, so each level of marks inside it would double the text.
    if (innermost.findAll(Expr.Call.class).stream().filter(this::addsParameter).count()
        > Operand.REPEATS_MAX) {
      return null;
    }
    List<Operand> arguments = new ArrayList<>(translation.get(call.arguments()));
    int element = 1 - indexOfArray(call);
    Operand array = translation.get(innermost);
    Fragment first = Fragment.call("list_extract", array.sql(), Fragment.integer(1));
    arguments.set(
        element, Arithmetic.addend(arguments.get(element), array.with(first, array.kind())));
    return Operand.of(Fragment.call(call.name(), Operand.sql(arguments)));
  }

  private boolean addsParameter(Expr.Call call) {
    return call.name().matches("array_(append|prepend)")
        && call.arguments().size() == 2
        && translation.get(call.arguments().get(1 - indexOfArray(call))).kind() == Kind.PARAMETER;
  }

  private static int indexOfArray(Expr.Call extension) {
    return extension.name().equals("array_append") ? 0 : 1;
  }

  /** Returns the first value, the last value and the step of a call of {@code generate_series}. */
  static List<Operand> seriesArguments(List<Operand> arguments) {
    List<Operand> series = new ArrayList<>(arguments.stream().map(Operand::asNumber).toList());
    if (series.size() == 2) {
      series.add(Operand.of(Fragment.integer(1), Kind.INTEGER));
    }
    String step = series.getLast().string();
    if (step != null) {
      series.set(2, Operand.of(IntervalLiteral.parse(step), Kind.INTERVAL));
    } else if (series.getLast().kind() == Kind.INTEGER) {
      series.replaceAll(
          each ->
              each.kind() == Kind.PARAMETER
                  ? each.with(each.sql().cast(Fragment.type("BIGINT")), Kind.INTEGER)
                  : each);
    }
    return series;
  }

  /** PostgreSQL returns the elements of a two-dimensional array, and not its rows. */
  static Fragment unnest(Operand array) {
    return Fragment.call(
        "unnest",
        array.kind().isUntyped() ? array.sql() : Fragment.call("pg_op_elements", array.sql()));
  }

  static boolean isUnnest(Expr expression) {
    return expression instanceof Expr.Call call && call.name().equals("unnest");
  }

  static boolean isSeries(Expr.Call call) {
    return CallRules.isBuiltIn(call)
        && call.name().equals("generate_series")
        && (call.arguments().size() == 2 || call.arguments().size() == 3);
  }

  /** Rewrites a subscript or slice. An omitted bound is a node that the user did not write. */
  Fragment subscript(Expr.Operation operation) {
    Expr base = operation.operands().getFirst();
    while (base instanceof Expr.Operation inner && inner.operator() == Operator.SUBSCRIPT) {
      base = inner.operands().getFirst();
    }
    if (operation.operator() == Operator.SUBSCRIPT
        && base instanceof Expr.Cast cast
        && cast.type().name().equals("JSONB")) {
      return Fragment.call("pg_op_json", Operand.sql(translation.get(operation.operands())));
    }
    Kind key = translation.get(operation.operands().getLast()).kind();
    if (operation.operator() == Operator.SUBSCRIPT && (key == Kind.STRING || key == Kind.TEXT)) {
      return Fragment.call("pg_op_member", Operand.sql(translation.get(operation.operands())));
    }

    if (operation.operator() == Operator.SUBSCRIPT && key != Kind.PARAMETER) {
      boolean last =
          !(operation.parent() instanceof Expr.Operation outer
              && outer.operator() == Operator.SUBSCRIPT
              && outer.operands().getFirst() == operation);
      return Fragment.call(
          last ? "pg_op_last_element" : "pg_op_element",
          Operand.sql(translation.get(operation.operands())));
    }
    for (Expr index : operation.operands().subList(1, operation.operands().size())) {
      Operand value = translation.get(index);
      boolean plain = value.literal() != null && !value.literal().startsWith("-");
      if (!plain && !(index instanceof Expr.Call call && call.name().equals("list_value"))) {
        translation.set(index, value.in("pg_op_subscript", value.kind()));
      }
    }
    return translation.rebuild(operation);
  }

  /** Turns {@code x = ANY} of a written array into IN, which can prune files. */
  Fragment any(Expr.Subquery subquery, Fragment unchanged) {
    Expr array = findArray(subquery.query());
    Expr operand = subquery.operand();
    if (array == null
        && operand instanceof Expr.Call row
        && row.name().equals("row")
        && subquery.comparison() != Operator.EQUAL) {
      // DuckDB treats a NULL field as an ordinary value.
      throw Translation.unsupported(
          "this comparison of a row with ANY or ALL", "Use EXISTS or NOT EXISTS.");
    }
    if (operand == null) {
      return unchanged;
    }
    RealOperands reals = new RealOperands(translation);
    if (array == null) {
      return reals.rewrite(subquery, operand);
    }
    translation.set(operand, reals.widen(operand, translation.get(operand), List.of(array)));
    boolean widens = reals.needsWidening(array, List.of(operand));
    if (widens) {
      Fragment elements = elementsOfAny(translation.get(array).in(Expr.WIDEN, Kind.OTHER));
      Fragment query = translation.get(subquery.query()).sql().withItems(List.of(elements));
      translation.set(subquery.query(), Operand.of(query));
    }
    Fragment rebuilt = translation.rebuild(subquery);
    if (subquery.comparison() != Operator.EQUAL) {
      List<Fragment> tests = compareEach(operand, subquery.comparison(), array);
      return tests.isEmpty() ? rebuilt : Fragment.operation(Operator.OR, tests);
    }
    List<Fragment> operands = new ArrayList<>(List.of(translation.get(operand).sql()));
    ArrayLiteral literal = ArrayLiteral.find(translation.get(array).string());
    if (literal != null && !literal.isNested()) {
      operands.addAll(
          literal.toFragments(
              text -> UntypedLiterals.read(Operand.string(text), translation.get(operand)).sql()));
    } else if (array instanceof Expr.Operation constructor
        && constructor.operator() == Operator.ARRAY) {
      operands.addAll(Operand.sql(translation.get(constructor.operands())));
    } else if (array instanceof Expr.Cast cast
        && !cast.tryCast()
        && cast.type().isList()
        && cast.operand() instanceof Expr.Operation constructor
        && constructor.operator() == Operator.ARRAY) {
      // pg_dump writes the IN of a CHECK constraint this way, where a subquery is not allowed.
      Casts casts = new Casts(translation);
      constructor
          .operands()
          .forEach(each -> operands.add(casts.cast(each, Types.element(cast.type())).sql()));
    }
    if (widens) {
      operands.subList(1, operands.size()).replaceAll(each -> Fragment.call(Expr.WIDEN, each));
    }
    return operands.size() == 1 ? rebuilt : Fragment.operation(Operator.IN, operands);
  }

  /** Compares a possible enum with each element of an array literal; empty for other operands. */
  private List<Fragment> compareEach(Expr operand, Operator comparison, Expr array) {
    ArrayLiteral literal = ArrayLiteral.find(translation.get(array).string());
    if (literal == null
        || literal.isNested()
        || !comparison.isOrdering()
        || !new Choices(translation).mayBeEnum(operand)) {
      return List.of();
    }
    Operand value = translation.get(operand);
    return literal
        .toFragments(
            text ->
                UntypedLiterals.asLabel(UntypedLiterals.read(Operand.string(text), value), value)
                    .sql())
        .stream()
        .map(element -> Fragment.operation(comparison, value.sql(), element))
        .toList();
  }

  /** Rewrites the {@code unnest} to which ANY expands. For a NULL array, ANY is NULL. */
  static Fragment elementsOfAny(Operand array) {
    boolean nullable = array.kind() != Kind.STRING && array.kind() != Kind.PARAMETER;
    Fragment list = asList(array);
    return Fragment.call(
        "unnest",
        nullable
            ? Fragment.operation(
                Operator.COALESCE, list, Fragment.call("list_value", Fragment.NULL))
            : list);
  }

  static boolean isExpansionOfAny(Expr.Call call) {
    return call.name().equals("unnest")
        && !Translation.isWritten(call)
        && call.parent() instanceof Query.Select select
        && select.parent() instanceof Expr.Subquery;
  }

  /** Returns the array of an ANY or ALL; null for a subquery. */
  static @Nullable Expr findArray(Query query) {
    return query.loneExpression() instanceof Expr.Call call && isExpansionOfAny(call)
        ? call.arguments().getFirst()
        : null;
  }
}
