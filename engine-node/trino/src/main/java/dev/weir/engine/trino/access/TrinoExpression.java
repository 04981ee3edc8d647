package dev.weir.engine.trino.access;

import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Type.TypeID;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * A translated expression.
 *
 * @param sql the expression in Trino's dialect, safe to use as an operand without parentheses
 * @param type null for an untyped NULL
 * @param digits for an exact number, the most digits that a value has before the decimal point
 * @param literal the {@link String} or {@link BigDecimal} value of a literal; otherwise null
 */
record TrinoExpression(String sql, @Nullable Type type, int digits, @Nullable Object literal) {
  static final int PRECISION_MAX = 38;
  static final TrinoExpression NULL = new TrinoExpression("NULL", null, 0, null);

  /** Some translations repeat an operand, so nesting them would grow exponentially. */
  private static final int SQL_CHARS_MAX = 200_000;

  TrinoExpression {
    if (sql.length() > SQL_CHARS_MAX) {
      throw new UntranslatableException(
          "an expression of more than " + SQL_CHARS_MAX + " characters");
    }
  }

  static TrinoExpression of(String sql, Type type) {
    return new TrinoExpression(sql, type, digitsOf(type), null);
  }

  static TrinoExpression condition(String sql) {
    return of("(" + sql + ")", Types.BooleanType.get());
  }

  static TrinoExpression varchar(String sql) {
    return of(sql, Types.StringType.get());
  }

  static TrinoExpression string(String value) {
    return new TrinoExpression(SqlText.string(value), Types.StringType.get(), 0, value);
  }

  /** Returns a number literal of the narrowest of INTEGER, BIGINT and DECIMAL. */
  static TrinoExpression number(BigDecimal value) {
    int digits = value.signum() == 0 ? 0 : Math.max(0, value.precision() - value.scale());
    String text = value.toPlainString();
    BigInteger unscaled = value.unscaledValue();
    if (value.scale() == 0 && unscaled.bitLength() < Integer.SIZE) {
      return new TrinoExpression("(" + text + ")", Types.IntegerType.get(), digits, value);
    }
    if (value.scale() == 0) {
      if (unscaled.bitLength() >= Long.SIZE) {
        throw new UntranslatableException("an integer beyond the range of BIGINT");
      }
      return new TrinoExpression("BIGINT '" + text + "'", Types.LongType.get(), digits, value);
    }
    // DuckDB counts the zero before the decimal point.
    Type type = decimal(Math.max(1, digits), value.scale());
    return new TrinoExpression("DECIMAL '" + text + "'", type, digits, value);
  }

  /** Returns a decimal type. Beyond 38 digits, the engines round differently. */
  static Type decimal(int digits, int scale) {
    if (digits + scale > PRECISION_MAX) {
      throw new UntranslatableException(
          "a number that may have more than " + PRECISION_MAX + " digits");
    }
    return Types.DecimalType.of(digits + scale, scale);
  }

  /** Returns the most digits before the decimal point of an exact numeric type, or else 0. */
  static int digitsOf(@Nullable Type type) {
    return switch (type) {
      case Types.IntegerType _ -> 10;
      case Types.LongType _ -> 19;
      case Types.DecimalType decimal -> decimal.precision() - decimal.scale();
      case null, default -> 0;
    };
  }

  int scale() {
    return type instanceof Types.DecimalType decimal ? decimal.scale() : 0;
  }

  boolean is(TypeID id) {
    return type != null && type.typeId() == id;
  }

  boolean isInteger() {
    return is(TypeID.INTEGER) || is(TypeID.LONG);
  }

  boolean isExactNumber() {
    return isInteger() || is(TypeID.DECIMAL);
  }

  /** Returns DuckDB's name of the type, for messages. */
  String typeName() {
    return type == null ? "NULL" : SqlTypeNames.of(type);
  }
}
