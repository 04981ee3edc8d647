package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.dialect.literal.IntervalLiteral;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.List;
import java.util.stream.Stream;

/** Rewrites arithmetic. DuckDB's own operator stays where the syntax shows that it is right. */
final class Arithmetic {
  private Arithmetic() {}

  /** Rewrites {@code +} or {@code -}. */
  static Operand add(Operand left, String symbol, Operand right) {
    Operand a = asAddend(left, symbol, right);
    Operand b = asAddend(right, symbol, left);
    String date = b.string();
    if (symbol.equals("-") && date != null && date.matches("\\d{4}-\\d\\d-\\d\\d.*")) {
      Fragment typed = Fragment.call("pg_op_as_type_of", b.sql(), a.sql());
      b = new Operand(typed, Kind.UNKNOWN, null, a.repeats() + 1);
    }
    String macro = symbol.equals("+") ? "pg_op_add" : "pg_op_subtract";
    if (a.kind() == Kind.INTERVAL || b.kind() == Kind.INTERVAL) {
      // The order in which fields are added matters only if an interval has several.
      if (a.kind() != b.kind()
          && Stream.of(a, b).allMatch(each -> each.literal() == null && !each.kind().isUntyped())) {
        return Operand.guarded(macro, Kind.UNKNOWN, a, b);
      }
      return infix(a, symbol, b, a.kind() == b.kind() ? Kind.INTERVAL : Kind.UNKNOWN);
    }
    Kind kind = common(a, b);
    if (kind == Kind.DOUBLE && !a.kind().isExact() && !b.kind().isExact()) {
      return withDouble(macro + "_doubles", a, b, kind);
    }
    if (kind != Kind.UNKNOWN || a.kind().isUntyped() || b.kind().isUntyped()) {
      Operand sum = infix(addend(a, b), symbol, addend(b, a), kind);
      Operand parameter = a.kind() == Kind.PARAMETER ? a : b;
      return parameter.kind() == Kind.PARAMETER && !a.kind().isExact() && !b.kind().isExact()
          ? Operand.guarded("pg_op_parameter_sum", kind, sum, parameter)
          : sum;
    }
    if (a.kind().isExact() || b.kind().isExact()) {
      return infix(widen(a), symbol, widen(b), kind);
    }
    return Operand.guarded(macro, kind, a, b);
  }

  /** Reads a string as an interval or a number, where no other type has the operator. */
  private static Operand asAddend(Operand value, String symbol, Operand other) {
    String text = value.string();
    boolean interval =
        text != null
            && IntervalLiteral.findText(text) != null
            && (other.kind() == Kind.INTERVAL
                ? !text.matches("\\d{4}-\\d\\d?-\\d.*")
                : symbol.equals("+") && text.matches("[^-]*\\d ?[a-zA-Z]+"));
    return interval
        ? Operand.of(IntervalLiteral.parse(text), Kind.INTERVAL)
        : asNumber(value, other);
  }

  /** Reads a quoted number. One that no decimal can represent, such as NaN, becomes a float. */
  private static Operand asNumber(Operand value, Operand other) {
    Operand number = value.asNumber();
    String text = number.string();
    if (text == null || !FloatRange.isFloat(text)) {
      return number;
    }
    FloatRange.DOUBLE.requireInside(text);
    if (other.kind() != Kind.UNKNOWN) {
      return Operand.of(number.sql().cast(Types.DOUBLE), Kind.DOUBLE);
    }
    Fragment typed = Fragment.call("pg_op_float_literal", number.sql(), other.sql());
    return new Operand(typed, Kind.UNKNOWN, null, Operand.REPEATS_MAX);
  }

  static Operand multiply(Operand left, Operand right) {
    Operand a = asNumber(left, right);
    Operand b = asNumber(right, left);
    if (a.kind() == Kind.INTERVAL || b.kind() == Kind.INTERVAL) {
      return infix(a, "*", b, Kind.INTERVAL);
    }
    if (a.kind() == Kind.DOUBLE || b.kind() == Kind.DOUBLE) {
      // The other operand may be an interval.
      return a.kind() == Kind.UNKNOWN || b.kind() == Kind.UNKNOWN
          ? withDouble("pg_op_multiply_by_double", a, b, Kind.UNKNOWN)
          : withDouble("pg_op_multiply_doubles", a, b, Kind.DOUBLE);
    }
    Kind kind = common(a, b);
    return kind == Kind.INTEGER || a.kind() == Kind.NULL || b.kind() == Kind.NULL
        ? infix(a, "*", b, kind)
        : Operand.guarded("pg_op_multiply", kind, inferable(a, b), inferable(b, a));
  }

  /** Unlike {@code /}, DuckDB's {@code //} truncates integers, and fails on a divisor of zero. */
  static Operand divide(Operand left, Operand right) {
    Operand a = asNumber(left, right);
    Operand b = asNumber(right, left);
    if (a.kind() == Kind.INTERVAL) {
      return infix(a, "/", b, Kind.INTERVAL);
    }
    Kind kind = a.kind() == Kind.UNKNOWN ? Kind.UNKNOWN : common(a, b);
    if (kind == Kind.INTEGER) {
      return infix(a, "//", b, kind);
    }
    if (a.kind() == Kind.DOUBLE || b.kind() == Kind.DOUBLE) {
      return withDouble(
          kind == Kind.DOUBLE ? "pg_op_divide_doubles" : "pg_op_divide_by_double", a, b, kind);
    }
    return Operand.guarded("pg_op_divide", kind, inferable(a, b), inferable(b, a));
  }

  /** DuckDB computes in floating point if the operands have no exact common type. */
  static Operand modulo(Operand left, Operand right) {
    Operand a = left.asNumber();
    Operand b = right.asNumber();
    return a.kind().mayBeDecimal() && b.kind().mayBeDecimal()
        ? infix(addend(a, b).narrowed(), "%", addend(b, a).narrowed(), common(a, b))
        : infix(addend(a, b), "%", addend(b, a), common(a, b));
  }

  static Operand power(Operand base, Operand exponent) {
    Kind kind = common(base, exponent);
    return Operand.of(
        Fragment.call("pg_op_power", base.asNumber().sql(), exponent.asNumber().sql()),
        kind == Kind.INTEGER ? Kind.DOUBLE : kind);
  }

  /** Rewrites {@code ceil}, {@code floor}, {@code round} or {@code trunc} of one argument. */
  static Operand toWhole(String function, Operand value) {
    Kind kind =
        value.kind() == Kind.INTEGER || value.kind().isUntyped() ? Kind.DOUBLE : value.kind();
    Operand number =
        value.kind().isUntyped() ? value.with(value.sql().cast(Types.DOUBLE), kind) : value;
    if (function.equals("round")) {
      return number.in("pg_op_round", kind);
    }
    boolean fractional = number.kind() == Kind.DOUBLE;
    return (fractional ? number : number.in("pg_op_fractional", kind))
        .in(function, kind)
        .narrowed();
  }

  /** Rewrites {@code round} or {@code trunc} with a number of digits, which return a numeric. */
  static Operand toDigits(String function, Operand value, Operand digits) {
    String literal = digits.kind() == Kind.INTEGER ? digits.literal() : null;
    if (literal == null
        || literal.length() > 2
        || Integer.parseInt(literal) > Types.UNBOUNDED_SCALE) {
      return value
          .with(Fragment.call(function, exact(value), digits.sql()), Kind.NUMERIC)
          .narrowed();
    }
    int scale = Math.max(Integer.parseInt(literal), 0);
    Fragment type =
        Fragment.type("DECIMAL", Types.DIGITS_MAX - Types.UNBOUNDED_SCALE + scale, scale);
    if (function.equals("round") && !literal.startsWith("-")) {
      return Casts.toDecimal(value, type);
    }
    return value.with(Fragment.call(function, exact(value), digits.sql()).cast(type), Kind.NUMERIC);
  }

  /** Converts a number to a decimal with at least 18 decimal places. */
  private static Fragment exact(Operand value) {
    Operand number = value.asNumber();
    return number.kind().mayBeDecimal()
        ? Fragment.call("pg_op_exact", number.sql())
        : Casts.toDecimal(value, Types.UNBOUNDED).sql();
  }

  /** Returns the kind of the common type of the branches of a CASE, or the like. */
  static Kind common(List<Operand> branches) {
    List<Kind> kinds =
        branches.stream().map(Operand::kind).filter(kind -> kind != Kind.NULL).toList();
    for (Kind decisive : List.of(Kind.DOUBLE, Kind.TEXT, Kind.INTERVAL, Kind.JSON, Kind.OTHER)) {
      if (kinds.contains(decisive)) {
        return decisive;
      }
    }
    if (kinds.isEmpty()) {
      return Kind.UNKNOWN;
    }
    if (kinds.stream().allMatch(Kind::isExact)) {
      return kinds.contains(Kind.NUMERIC) ? Kind.NUMERIC : Kind.INTEGER;
    }
    return kinds.stream().allMatch(kind -> kind == Kind.STRING) ? Kind.TEXT : Kind.UNKNOWN;
  }

  private static Kind common(Operand a, Operand b) {
    if (a.kind() == Kind.DOUBLE || b.kind() == Kind.DOUBLE) {
      return Kind.DOUBLE;
    }
    if (a.kind().isExact() && b.kind().isExact()) {
      return a.kind() == b.kind() ? a.kind() : Kind.NUMERIC;
    }
    return Kind.UNKNOWN;
  }

  static Operand widen(Operand value) {
    return value.kind() == Kind.UNKNOWN ? value.in(Expr.WIDEN, Kind.UNKNOWN) : value;
  }

  /** Without the hint, the parameter of {@code n / $1} would be described as a float. */
  private static Operand inferable(Operand value, Operand other) {
    return value.kind() == Kind.PARAMETER && !other.kind().isUntyped()
        ? new Operand(
            Fragment.call("pg_op_parameter", value.sql(), other.sql()),
            Kind.UNKNOWN,
            null,
            other.repeats() + 1)
        : value;
  }

  /** Marks a parameter that has the type of another value, as in {@code n + $1}. */
  static Operand addend(Operand value, Operand other) {
    return value.kind() == Kind.PARAMETER
            && other.kind() != Kind.DOUBLE
            && !other.kind().isUntyped()
        ? value.with(Fragment.call("pg_op_addend", value.sql(), other.sql()), Kind.UNKNOWN)
        : value;
  }

  /** Calls a macro that checks the range of a double, and that is too slow to bind repeatedly. */
  private static Operand withDouble(String macro, Operand a, Operand b, Kind kind) {
    List<Fragment> operands =
        Stream.of(a, b)
            .map(each -> each.kind().isUntyped() ? each.sql().cast(Types.DOUBLE) : each.sql())
            .toList();
    return new Operand(Fragment.call(macro, operands), kind, null, Operand.REPEATS_MAX);
  }

  private static Operand infix(Operand a, String symbol, Operand b, Kind kind) {
    return new Operand(
        Fragment.infix(a.sql(), symbol, b.sql()), kind, null, Math.max(a.repeats(), b.repeats()));
  }
}
