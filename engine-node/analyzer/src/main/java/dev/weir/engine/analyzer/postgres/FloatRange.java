package dev.weir.engine.analyzer.postgres;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.postgres.Operand.Kind;
import dev.weir.engine.analyzer.syntax.Fragment;
import java.util.regex.Pattern;

/**
 * Refuses the conversions to a float that overflow or underflow, for which DuckDB returns an
 * infinity or 0. The macros are in {@code floats.sql}. Stateless.
 */
final class FloatRange {
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?+(\\d++\\.?+\\d*+|\\.\\d++)([eE][+-]?+\\d++)?+");
  private static final Pattern NONZERO = Pattern.compile("[+-]?+[0.]*+[1-9]");
  private static final Pattern SPECIAL = Pattern.compile("(?i)[+-]?+(nan|inf|infinity)");

  private FloatRange() {}

  /** Returns whether a text is a number outside the range of a real, or else of a double. */
  static boolean isOutside(String text, boolean real) {
    String number = text.strip();
    if (!NUMBER.matcher(number).matches() || !NONZERO.matcher(number).lookingAt()) {
      return false;
    }
    double value = real ? Float.parseFloat(number) : Double.parseDouble(number);
    return value == 0 || Double.isInfinite(value);
  }

  /** Returns whether a text is a valid input of a float, regardless of its range. */
  static boolean isFloat(String text) {
    return NUMBER.matcher(text.strip()).matches() || SPECIAL.matcher(text.strip()).matches();
  }

  static void requireInside(String text, boolean real) {
    if (isOutside(text, real)) {
      String message =
          FunctionException.quote(text)
              + " is out of range for type "
              + (real ? "real" : "double precision");
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          new FunctionException(FunctionException.OUT_OF_RANGE, message).withSqlState(message),
          real ? "Use double precision." : "Use a magnitude from 5e-324 to 1.7e308.");
    }
  }

  /** Returns the operand of a cast to a real, or else to a double. */
  static Operand checkCast(Operand value, boolean real) {
    String text = value.string();
    if (text != null) {
      requireInside(text, real);
      return value;
    }
    boolean unsafe =
        switch (value.kind()) {
          case UNKNOWN, TEXT, JSON -> true;
          case DOUBLE -> real;
          default -> false;
        };
    return unsafe
        ? Operand.guarded("pg_op_to_float", Kind.UNKNOWN, value, Operand.of(nullOf(real)))
        : value;
  }

  /** Returns the operand of a cast to an array of reals, or else of doubles. */
  static Operand checkArrayCast(Operand value, boolean real) {
    return value.with(Fragment.call("pg_op_to_floats", value.sql(), nullOf(real)), Kind.OTHER);
  }

  private static Fragment nullOf(boolean real) {
    return Fragment.NULL.cast(real ? Fragment.type("FLOAT") : Types.DOUBLE);
  }
}
