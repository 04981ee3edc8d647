package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.DecimalType;
import org.apache.iceberg.types.Types.ListType;

/**
 * The estimated digits of an expression's decimal type in PostgreSQL's dialect. A type other than a
 * decimal has none.
 *
 * @param whole the digits before the point
 * @param array whether the decimals are known to be the elements of an array
 */
record DecimalDigits(int whole, int scale, boolean array) {
  static final int DIGITS_MAX = 38;

  /** The scale of a numeric without a precision, which is assumed for unknown functions. */
  static final int UNBOUNDED_SCALE = 18;

  static final DecimalDigits NONE = new DecimalDigits(0, 0);
  static final DecimalDigits UNBOUNDED =
      new DecimalDigits(DIGITS_MAX - UNBOUNDED_SCALE, UNBOUNDED_SCALE);

  private static final Pattern NUMBER = Pattern.compile("-?\\d{0,38}\\.\\d{0,38}");
  private static final Pattern ADDING = Pattern.compile("[-+]|pg_op_(add|subtract)(_once)?");
  private static final Pattern SUMMING = Pattern.compile("sum|pg_op_(sum|total|checked_total).*");
  private static final Pattern ROUNDING = Pattern.compile("round|trunc");
  private static final Pattern RETAINING = Pattern.compile("abs|pg_op_in_range");

  /** The functions that return values of their first argument, or a part of that array. */
  private static final Pattern COLLECTING =
      Pattern.compile(
          "any_value|first|last|arg_(min|max)|pg_op_(elements?|checked_aggregate(_once)?)");

  private static final Pattern EXTRACTING = Pattern.compile("unnest|pg_op_last_element");
  private static final Pattern BUILDING = Pattern.compile("array_agg|list_value");
  private static final Pattern NARROWING = Pattern.compile("pg_op_narrow(_once)?");

  /**
   * The functions that return an array of the common type of their arguments, if one is an array.
   */
  private static final Pattern EXTENDING =
      Pattern.compile("pg_op_concat|(pg_)?array_(cat|append|prepend|replace|remove)");

  /** The aggregates that return a value of their WITHIN GROUP clause. */
  private static final Pattern ORDERED = Pattern.compile("mode|quantile_disc");

  private static final Pattern COUNTING = Pattern.compile("count(_star)?|row_number|(dense_)?rank");
  private static final Pattern DIVIDING = Pattern.compile("pg_op_(divide(_once)?|power)");
  private static final Pattern FRACTIONAL = Pattern.compile("pg_op_(average|statistic)");
  private static final Pattern MULTIPLYING = Pattern.compile("\\*|pg_op_multiply(_once)?");

  /** The macros that {@link #widen} their first argument, at the start of a recursive query. */
  private static final Pattern WIDENING = Pattern.compile("pg_op_(unbounded|anchor)");

  /** The macros that read a quoted number, which is their second argument. */
  private static final Pattern QUOTED = Pattern.compile("pg_op_(number|decimal_literal)");

  /**
   * An input of the expression.
   *
   * @param carry the integer digits that the operations on it add
   * @param multiplied whether it is a factor, which limits its scale
   */
  private record Input(Expr value, int carry, boolean multiplied) {}

  DecimalDigits(int whole, int scale) {
    this(whole, scale, false);
  }

  /** Returns an incomplete estimate once {@code values} has no steps left. */
  static DecimalDigits estimate(Expr value, ComparedValues values, DecimalColumns columns) {
    Deque<Input> pending = new ArrayDeque<>(List.of(new Input(value, 0, false)));
    DecimalDigits digits = NONE;
    DecimalDigits unknown = columns.assumesDigits() ? UNBOUNDED : NONE;
    while (!pending.isEmpty()) {
      Input next = pending.removeFirst();
      List<Expr> inputs = List.of();
      int carry = next.carry();
      boolean multiplied = next.multiplied();
      DecimalDigits own = NONE;
      switch (next.value()) {
        case Expr.Column column -> own = columns.find(column);
        case Expr.Positional column -> own = columns.find(column);
        case Expr.Operation field when field.operator() == Operator.FIELD ->
            own = columns.untraced();
        case Expr.Subquery scalar when !scalar.exists() && scalar.operand() == null ->
            own = columns.list(scalar.query()).getFirst().digits();
        case Expr.Cast cast when !columns.assumesDigits() && isEmptyArray(cast) -> {}
        case Expr.Call call when DIVIDING.matcher(call.name()).matches() ->
            // A quotient or power of integers is not a decimal.
            own = columns.estimate(call.arguments()).equals(NONE) ? unknown : UNBOUNDED;
        case Expr.Call call when FRACTIONAL.matcher(call.name()).matches() ->
            own = aggregatesFloats(call, values) ? NONE : UNBOUNDED;
        case Expr.Literal _, Expr.Cast _, Expr.Parameter _ ->
            own = declaredBy(next.value(), values);
        case Expr.Call call
            when ROUNDING.matcher(call.name()).matches() && call.arguments().size() == 2 -> {
          Expr places = call.arguments().getLast();
          own =
              places instanceof Expr.Literal
                  ? of(DIGITS_MAX, Math.clamp(sizeOf(places), UNBOUNDED_SCALE, DIGITS_MAX))
                  : columns.untraced();
        }
        case Expr.Call call
            when WIDENING.matcher(call.name()).matches() && !call.arguments().isEmpty() ->
            own = columns.estimate(call.arguments().getFirst()).widen();
        case Expr.Call call when NARROWING.matcher(call.name()).matches() ->
            own = columns.estimate(call.arguments()).narrow();
        case Expr.Call call when EXTRACTING.matcher(call.name()).matches() ->
            own = columns.estimate(call.arguments().stream().limit(1).toList()).withArray(false);
        case Expr.Call call when BUILDING.matcher(call.name()).matches() ->
            own = columns.estimate(call.arguments()).withArray(true);
        case Expr.Call call when EXTENDING.matcher(call.name()).matches() -> {
          DecimalDigits common = columns.estimate(call.arguments());
          own = common.array ? common : unknown;
        }
        case Expr.Call call when COUNTING.matcher(call.name()).matches() -> {}
        case Expr.Call call when QUOTED.matcher(call.name()).matches() ->
            inputs = call.arguments().stream().skip(1).limit(1).toList();
        case Expr.Call call when MULTIPLYING.matcher(call.name()).matches() -> {
          inputs = call.arguments();
          carry = UNBOUNDED.whole;
          multiplied = true;
        }
        case Expr.Call call when ADDING.matcher(call.name()).matches() -> {
          inputs = call.arguments();
          carry += inputs.size() - 1;
        }
        case Expr.Call call when SUMMING.matcher(call.name()).matches() -> {
          inputs = call.arguments().stream().limit(1).toList();
          carry = UNBOUNDED.whole;
        }
        case Expr.Call call when RETAINING.matcher(call.name()).matches() ->
            inputs = call.arguments();
        case Expr.Call call when COLLECTING.matcher(call.name()).matches() ->
            inputs = call.arguments().stream().limit(1).toList();
        case Expr.Call call when ORDERED.matcher(call.name()).matches() ->
            inputs =
                call.children().stream()
                    .flatMap(
                        child ->
                            child instanceof Query.OrderBy order
                                ? order.keys().stream()
                                : Stream.empty())
                    .toList();
        case Expr.Operation(_, Operator operator, List<Expr> elements)
            when operator == Operator.ARRAY ->
            own = columns.estimate(elements).withArray(true);
        case Expr.Operation slice when slice.operator() == Operator.SLICE ->
            inputs = List.of(slice.operands().getFirst());
        case Expr other -> {
          inputs = values.listInputs(other);
          own = inputs.isEmpty() ? unknown : NONE;
        }
      }
      if (!values.spend(inputs.size())) {
        return digits;
      }
      if (!own.equals(NONE)) {
        int scale = next.multiplied() ? Math.min(own.scale, UNBOUNDED_SCALE) : own.scale;
        int added = columns.assumesDigits() ? next.carry() : 0;
        int whole = Math.min(own.whole + added, DIGITS_MAX - scale);
        digits = digits.max(new DecimalDigits(Math.max(whole, own.whole), scale, own.array));
      }
      for (Expr input : inputs) {
        pending.add(new Input(input, carry, multiplied));
      }
    }
    return digits;
  }

  /** The last argument of the macro is an aggregate of the original argument. */
  private static boolean aggregatesFloats(Expr.Call macro, ComparedValues values) {
    if (macro.arguments().isEmpty()
        || !(macro.arguments().getLast() instanceof Expr.Call aggregate)
        || aggregate.arguments().isEmpty()) {
      return false;
    }
    List<Type.TypeID> types =
        values.findColumns(aggregate.arguments().getFirst(), true).stream()
            .map(source -> source.stored().typeId())
            .toList();
    return !types.isEmpty()
        && types.stream().allMatch(type -> type == Type.TypeID.FLOAT || type == Type.TypeID.DOUBLE);
  }

  /** The macros of the cast have the array as their first argument. */
  private static boolean isEmptyArray(Expr.Cast cast) {
    Expr operand = cast.operand();
    while (operand instanceof Expr.Call call && !call.arguments().isEmpty()) {
      if (!call.name().matches("pg_op_(watched|digits_each)")) {
        return false;
      }
      operand = call.arguments().getFirst();
    }
    return operand instanceof Expr.Call call
        ? call.name().equals("list_value")
        : operand instanceof Expr.Operation array
            && array.operator() == Operator.ARRAY
            && array.operands().isEmpty();
  }

  /** Returns the scale of a node that is a table's column, a literal, a cast or a parameter. */
  static int scaleOf(Node node, ComparedValues values) {
    return (node instanceof Expr.Column column
            ? values.findColumns(column, false).stream()
                .map(source -> of(source.stored()))
                .reduce(NONE, DecimalDigits::max)
            : declaredBy(node, values))
        .scale;
  }

  private static DecimalDigits declaredBy(Node node, ComparedValues values) {
    return switch (node) {
      case Expr.Literal literal -> of(literal);
      case Expr.Cast cast -> of(cast.type());
      case Expr.Parameter parameter when values.findValue(parameter) instanceof BigDecimal number ->
          of(number);
      default -> NONE;
    };
  }

  /** Returns the digits of a numeric without a precision, unless these have more places. */
  private DecimalDigits widen() {
    return equals(NONE) || array || scale > UNBOUNDED_SCALE ? this : UNBOUNDED;
  }

  /** Returns whether a common type with a numeric without a precision needs over 38 digits. */
  boolean isWide() {
    return whole > UNBOUNDED.whole;
  }

  /** Returns the digits after a macro that is applied to the columns of a star. */
  DecimalDigits after(Expr.Call macro) {
    return WIDENING.matcher(macro.name()).matches()
        ? widen()
        : NARROWING.matcher(macro.name()).matches() ? narrow() : this;
  }

  /** Returns the digits after {@code pg_op_narrow}, which does not change an array. */
  private DecimalDigits narrow() {
    return isWide() && !array ? new DecimalDigits(UNBOUNDED.whole, scale) : this;
  }

  DecimalDigits withArray(boolean isArray) {
    return equals(NONE) ? this : new DecimalDigits(whole, scale, isArray);
  }

  DecimalDigits max(DecimalDigits other) {
    return new DecimalDigits(
        Math.max(whole, other.whole), Math.max(scale, other.scale), array || other.array);
  }

  /** Returns the digits of a decimal or of the elements of an array. */
  static DecimalDigits of(Type stored) {
    return switch (stored) {
      case DecimalType type -> of(type.precision(), type.scale());
      case ListType list -> of(list.elementType()).withArray(true);
      default -> NONE;
    };
  }

  private static DecimalDigits of(int precision, int scale) {
    return new DecimalDigits(precision - scale, scale);
  }

  private static DecimalDigits of(BigDecimal number) {
    return of(Math.max(number.precision(), number.scale() + 1), number.scale());
  }

  private static DecimalDigits of(Expr.Literal literal) {
    return literal.kind() == Expr.LiteralKind.NUMERIC && NUMBER.matcher(literal.text()).matches()
        ? of(new BigDecimal(literal.text()))
        : NONE;
  }

  static DecimalDigits of(Expr.TypeName type) {
    List<Expr> sizes = type.parameters();
    if (type.name().equals("LIST")
        && !sizes.isEmpty()
        && sizes.getFirst() instanceof Expr.TypeName element) {
      return of(element).withArray(true);
    }
    return type.name().equals("DECIMAL") && !sizes.isEmpty()
        ? of(sizeOf(sizes.getFirst()), sizes.size() > 1 ? sizeOf(sizes.getLast()) : 0)
        : NONE;
  }

  /** Returns the value of a literal precision or scale; otherwise 0. */
  private static int sizeOf(Expr value) {
    return value instanceof Expr.Literal size && size.text().matches("\\d\\d?")
        ? Integer.parseInt(size.text())
        : 0;
  }
}
