package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.resolve.ComparedValues.Source;
import dev.weir.engine.analyzer.syntax.Expr;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.iceberg.types.Types.DecimalType;

/**
 * The estimated digits of an expression's decimal type in PostgreSQL's dialect. A type other than a
 * decimal has none.
 *
 * @param whole the digits before the point
 */
record DecimalDigits(int whole, int scale) {
  static final int DIGITS_MAX = 38;

  /** The scale of a numeric without a precision, which is assumed for unknown functions. */
  static final int UNBOUNDED_SCALE = 18;

  private static final DecimalDigits NONE = new DecimalDigits(0, 0);
  private static final DecimalDigits UNBOUNDED =
      new DecimalDigits(DIGITS_MAX - UNBOUNDED_SCALE, UNBOUNDED_SCALE);

  private static final Pattern NUMBER = Pattern.compile("-?\\d{0,38}\\.\\d{0,38}");
  private static final Pattern ADDING = Pattern.compile("[-+]|pg_op_(add|subtract)(_once)?");
  private static final Pattern SUMMING = Pattern.compile("sum|pg_op_(sum|total|checked_total).*");
  private static final Pattern ROUNDING = Pattern.compile("round|trunc");
  private static final Pattern RETAINING = Pattern.compile("abs|pg_op_in_range");

  /** An input, and the integer digits that the operations on it add. */
  private record Input(Expr value, int carry) {}

  /** Returns empty if the statement is too complex to trace. */
  static Optional<DecimalDigits> estimate(Expr value, ComparedValues values) {
    Deque<Input> pending = new ArrayDeque<>(List.of(new Input(value, 0)));
    Set<String> aliases = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    DecimalDigits digits = NONE;
    while (!pending.isEmpty()) {
      Input next = pending.removeFirst();
      List<Expr> inputs = List.of();
      int carry = next.carry();
      DecimalDigits own = NONE;
      switch (next.value()) {
        case Expr.Column column -> {
          List<Source> direct = values.findColumns(column, true);
          List<Source> sources = direct.isEmpty() ? values.findColumns(column, false) : direct;
          for (Source source : sources) {
            own =
                source.stored() instanceof DecimalType type
                    ? own.max(of(type.precision(), type.scale()))
                    : own;
          }
          if (direct.isEmpty() && aliases.add(column.path().getLast())) {
            inputs = values.listInputs(column);
            own = sources.isEmpty() && inputs.isEmpty() ? UNBOUNDED : own;
          }
        }
        case Expr.Literal literal -> own = of(literal);
        case Expr.Cast cast -> own = of(cast.type());
        case Expr.Parameter parameter ->
            own = values.findValue(parameter) instanceof BigDecimal number ? of(number) : NONE;
        case Expr.Call call
            when ROUNDING.matcher(call.name()).matches() && call.arguments().size() == 2 -> {
          int scale = Math.clamp(sizeOf(call.arguments().getLast()), UNBOUNDED_SCALE, DIGITS_MAX);
          own = of(DIGITS_MAX, scale);
        }
        case Expr.Call call when call.name().equals("count") -> {}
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
        case Expr other -> {
          inputs = values.listInputs(other);
          own = inputs.isEmpty() ? UNBOUNDED : NONE;
        }
      }
      if (!values.spend(inputs.size())) {
        return Optional.empty();
      }
      if (!own.equals(NONE)) {
        int whole = Math.min(own.whole + next.carry(), DIGITS_MAX - own.scale);
        digits = digits.max(new DecimalDigits(Math.max(whole, own.whole), own.scale));
      }
      for (Expr input : inputs) {
        pending.add(new Input(input, carry));
      }
    }
    return Optional.of(digits);
  }

  DecimalDigits max(DecimalDigits other) {
    return new DecimalDigits(Math.max(whole, other.whole), Math.max(scale, other.scale));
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

  private static DecimalDigits of(Expr.TypeName type) {
    List<Expr> sizes = type.parameters();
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
