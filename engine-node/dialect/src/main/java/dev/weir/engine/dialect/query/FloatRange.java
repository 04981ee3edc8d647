package dev.weir.engine.dialect.query;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.regex.Pattern;

/**
 * The range of a floating-point type. DuckDB reads the text of a larger number as an infinity and
 * that of a smaller one as 0, whereas PostgreSQL fails. The macros are in {@code floats.sql}.
 */
public enum FloatRange {
  REAL("real", "FLOAT", "1e-45 to 3.402e38"),
  DOUBLE("double precision", "DOUBLE", "5e-324 to 1.797e308");

  private static final Pattern NUMBER =
      Pattern.compile("[+-]?+(\\d++\\.?+\\d*+|\\.\\d++)([eE][+-]?+\\d++)?+");
  private static final Pattern NONZERO = Pattern.compile("[-+0.]*+[1-9]");
  private static final Pattern SPECIAL = Pattern.compile("(?i)[+-]?+(nan|inf|infinity)");

  private final String postgresName;
  private final String engineName;
  private final String magnitudes;

  FloatRange(String postgresName, String engineName, String magnitudes) {
    this.postgresName = postgresName;
    this.engineName = engineName;
    this.magnitudes = magnitudes;
  }

  /** Returns whether a text is a valid input of a float, regardless of its range. */
  static boolean isFloat(String text) {
    return NUMBER.matcher(text.strip()).matches() || SPECIAL.matcher(text.strip()).matches();
  }

  public boolean isExceededBy(String text) {
    String number = text.strip();
    if (!NUMBER.matcher(number).matches()) {
      return false;
    }
    double nearest = this == REAL ? Float.parseFloat(number) : Double.parseDouble(number);
    return Double.isInfinite(nearest) || (nearest == 0 && NONZERO.matcher(number).lookingAt());
  }

  public void requireInside(String text) {
    if (isExceededBy(text)) {
      String message = FunctionException.quote(text) + " is out of range for type " + postgresName;
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          new FunctionException(FunctionException.OUT_OF_RANGE, message).withSqlState(message),
          "Use a magnitude from " + magnitudes + ", or 0 or 'Infinity'.");
    }
  }

  /** Returns the operand of a cast to this type. */
  Operand checkCast(Operand value) {
    String text = value.string();
    if (text != null) {
      requireInside(text);
    }
    Kind from = value.kind();
    if (from == Kind.DOUBLE && this == REAL) {
      return value.in("pg_op_to_float_doubles", from);
    }
    return from == Kind.UNKNOWN || from == Kind.TEXT || from == Kind.JSON
        ? Operand.guarded("pg_op_to_float", Kind.UNKNOWN, value, Operand.of(target()))
        : value;
  }

  /** Returns the operand of a cast to an array of this type. */
  Operand checkArrayCast(Operand value) {
    return value.with(Fragment.call("pg_op_to_floats", value.sql(), target()), Kind.OTHER);
  }

  private Fragment target() {
    return Fragment.NULL.cast(Fragment.type(engineName));
  }
}
