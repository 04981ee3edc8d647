package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A rewritten expression, with what its syntax reveals about it.
 *
 * @param literal the text of a string or number literal; any text for an interval with one field
 * @param repeats the nesting depth of the macros in it that bind an argument more than once
 */
record Operand(Fragment sql, Kind kind, @Nullable String literal, int repeats) {
  /** Each level triples the time to bind the innermost operand. */
  static final int REPEATS_MAX = 2;

  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d{1,99}+\\.?+\\d{0,99}+|\\.\\d{1,99}+)([eE][+-]?\\d{1,3})?");

  /** A class of types. It only saves macros: UNKNOWN is right for every expression. */
  enum Kind {
    UNKNOWN,
    /** A string literal, which takes the type of its context. */
    STRING,
    PARAMETER,
    NULL,
    /** At most a bigint. */
    INTEGER,
    NUMERIC,
    DOUBLE,
    TEXT,
    INTERVAL,
    JSON,
    /** None of the above. */
    OTHER;

    boolean isUntyped() {
      return this == STRING || this == PARAMETER || this == NULL;
    }

    boolean isExact() {
      return this == INTEGER || this == NUMERIC;
    }

    boolean mayBeDecimal() {
      return this == UNKNOWN || this == NUMERIC;
    }

    boolean mayBeFloat() {
      return this == UNKNOWN || this == DOUBLE;
    }
  }

  static Operand of(Fragment sql) {
    return of(sql, Kind.UNKNOWN);
  }

  static Operand of(Fragment sql, Kind kind) {
    return new Operand(sql, kind, null, 0);
  }

  static Operand string(String text) {
    return new Operand(Fragment.string(text), Kind.STRING, text, 0);
  }

  /** Returns a number literal as PostgreSQL types it; null if it needs more than 38 digits. */
  static @Nullable Operand findNumber(String text) {
    if (!NUMBER.matcher(text).matches()) {
      return null;
    }
    BigDecimal number = new BigDecimal(text);
    number = number.setScale(Math.max(0, number.scale()));
    if (Math.max(number.precision(), number.scale() + 1) > Types.DIGITS_MAX) {
      return null;
    }
    String plain = number.toPlainString();
    if (text.matches("[+-]?\\d+") && number.unscaledValue().bitLength() < Long.SIZE) {
      return new Operand(Fragment.literal(Expr.LiteralKind.INTEGER, plain), Kind.INTEGER, plain, 0);
    }
    String written = number.scale() == 0 ? plain + "." : plain;
    return new Operand(Fragment.literal(Expr.LiteralKind.NUMERIC, written), Kind.NUMERIC, plain, 0);
  }

  /**
   * Calls a macro that has two variants: one for the best plan, which binds its arguments three
   * times, and one named {@code …_once}.
   */
  static Operand guarded(String macro, Kind kind, Operand... arguments) {
    int repeats = List.of(arguments).stream().mapToInt(Operand::repeats).max().orElse(0);
    String name = repeats < REPEATS_MAX ? macro : macro + "_once";
    return new Operand(Fragment.call(name, sql(List.of(arguments))), kind, null, repeats + 1);
  }

  static List<Fragment> sql(List<Operand> operands) {
    return operands.stream().map(Operand::sql).toList();
  }

  /** Returns the text of a string literal; otherwise null. */
  @Nullable String string() {
    return kind == Kind.STRING ? literal : null;
  }

  /** Converts a string literal that contains a number, where only a number is valid. */
  Operand asNumber() {
    String text = string();
    Operand number = text == null ? null : findNumber(text.strip());
    return number == null ? this : number;
  }

  /** Passes this to a function or macro that binds it once. */
  Operand in(String function, Kind result) {
    return with(Fragment.call(function, sql), result);
  }

  Operand with(Fragment replacement, Kind result) {
    return new Operand(replacement, result, null, repeats);
  }

  /** Gives a decimal the type of a numeric without a precision. */
  Operand unbounded() {
    return kind.mayBeDecimal() ? in("pg_op_unbounded", kind) : this;
  }

  /** Limits a decimal to 20 integer digits, so that a common type with another one is exact. */
  Operand narrowed() {
    return kind.mayBeDecimal() && literal == null ? guarded("pg_op_narrow", kind, this) : this;
  }
}
