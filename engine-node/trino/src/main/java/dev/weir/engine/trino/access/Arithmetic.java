package dev.weir.engine.trino.access;

import java.math.BigDecimal;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/** Translates arithmetic. An overflow of an exact number is an error on both engines. */
final class Arithmetic {
  private Arithmetic() {}

  static TrinoExpression negate(TrinoExpression value) {
    return value.literal() instanceof BigDecimal number
        ? TrinoExpression.number(number.negate())
        : calculate(TrinoExpression.number(BigDecimal.ZERO), "-", value);
  }

  /** Translates {@code +}, {@code -} or {@code *}. */
  static TrinoExpression calculate(TrinoExpression left, String operator, TrinoExpression right) {
    if (left.is(Type.TypeID.DOUBLE) || right.is(Type.TypeID.DOUBLE)) {
      return approximate(left, operator, right);
    }
    if (!left.isExactNumber() || !right.isExactNumber()) {
      throw unsupported(left, operator, right);
    }
    boolean product = operator.equals("*");
    int digits = resultDigits(product, left.digits(), right.digits());
    Type type =
        left.isInteger() && right.isInteger()
            ? integerType(left, right)
            : TrinoExpression.decimal(
                resultDigits(
                    product,
                    TrinoExpression.digitsOf(left.type()),
                    TrinoExpression.digitsOf(right.type())),
                product ? left.scale() + right.scale() : Math.max(left.scale(), right.scale()));
    return new TrinoExpression(
        "(" + left.sql() + " " + operator + " " + right.sql() + ")",
        type,
        Math.min(digits, TrinoExpression.digitsOf(type)),
        null);
  }

  /**
   * Translates {@code /}, {@code //} or {@code %} by a positive literal. DuckDB's {@code /} divides
   * doubles, and its {@code //} is Trino's {@code /}.
   */
  static TrinoExpression divide(TrinoExpression left, String operator, TrinoExpression right) {
    if (!(right.literal() instanceof BigDecimal divisor) || divisor.signum() <= 0) {
      throw new UntranslatableException(
          "the operator " + operator + " with a divisor that is not a positive literal");
    }
    if (operator.equals("/") && left.is(Type.TypeID.DOUBLE)) {
      return approximate(left, operator, right);
    }
    if (!left.isInteger() || !right.isInteger()) {
      throw unsupported(left, operator, right);
    }
    if (operator.equals("/")) {
      return TrinoExpression.of(
          "(CAST(" + left.sql() + " AS double) / CAST(" + right.sql() + " AS double))",
          Types.DoubleType.get());
    }
    return new TrinoExpression(
        "(" + left.sql() + (operator.equals("%") ? " % " : " / ") + right.sql() + ")",
        integerType(left, right),
        left.digits(),
        null);
  }

  /** Translates {@code round} to a whole number. Both engines round halves away from zero. */
  static TrinoExpression round(TrinoExpression value) {
    if (!value.is(Type.TypeID.DOUBLE)) {
      throw new UntranslatableException("the function round on " + value.typeName());
    }
    return TrinoExpression.of("round(" + value.sql() + ")", Types.DoubleType.get());
  }

  private static TrinoExpression approximate(
      TrinoExpression left, String operator, TrinoExpression right) {
    Type type = Types.DoubleType.get();
    return TrinoExpression.of(
        "("
            + Coercions.coerce(left, type).sql()
            + " "
            + operator
            + " "
            + Coercions.coerce(right, type).sql()
            + ")",
        type);
  }

  private static int resultDigits(boolean product, int left, int right) {
    return product ? left + right : Math.max(left, right) + 1;
  }

  private static Type integerType(TrinoExpression left, TrinoExpression right) {
    return left.is(Type.TypeID.LONG) || right.is(Type.TypeID.LONG)
        ? Types.LongType.get()
        : Types.IntegerType.get();
  }

  private static UntranslatableException unsupported(
      TrinoExpression left, String operator, TrinoExpression right) {
    return new UntranslatableException(
        "the operator " + operator + " on " + left.typeName() + " and " + right.typeName());
  }
}
