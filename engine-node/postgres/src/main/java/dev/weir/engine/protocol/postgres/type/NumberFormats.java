package dev.weir.engine.protocol.postgres.type;

import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import dev.weir.sql.TypeName;
import dev.weir.types.PgType;
import dev.weir.types.SqlType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntToLongFunction;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.UInt8Vector;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's text and binary formats of integers, floating-point numbers and decimals. */
final class NumberFormats {
  /** The binary format of a numeric has digits in base 10,000. */
  private static final int GROUP_DIGITS = 4;

  private static final BigInteger GROUP = BigInteger.valueOf(10_000);
  private static final int NEGATIVE = 0x4000;
  private static final int NAN = 0xC000;
  private static final int INFINITY = 0xD000;
  private static final int NEGATIVE_INFINITY = 0xF000;

  /** More base-10,000 digits than any of DuckDB's decimals needs. */
  private static final int GROUPS_MAX = 100;

  /** The decimal exponents from which PostgreSQL prints scientific notation. */
  private static final int FLOAT4_EXPONENT = 6;

  private static final int FLOAT8_EXPONENT = 15;
  private static final int SMALL_EXPONENT = -5;
  private static final int LONG_DIGITS = 18;

  private NumberFormats() {}

  /** Returns the encoder of a numeric vector; null for any other vector. */
  static @Nullable Encoder encoder(
      FieldVector vector, TypeName source, PgType type, boolean binary) {
    return switch (vector) {
      case UInt8Vector v -> decimal(row -> new BigDecimal(v.getObjectNoOverflow(row)), binary);
      case IntVector v -> {
        ByteBuffer data = VectorBytes.of(v.getDataBuffer());
        yield integer(row -> data.getInt(row * Integer.BYTES), type, binary);
      }
      case BigIntVector v -> integer(VectorBytes.longs(v), type, binary);
      case BaseIntVector v -> integer(v::getValueAsLong, type, binary);
      case Float4Vector v -> binary ? real(v::get, type) : (row, out) -> text(v.get(row), out);
      case Float8Vector v -> {
        ByteBuffer data = VectorBytes.of(v.getDataBuffer());
        IntToDoubleFunction values = row -> data.getDouble(row * Double.BYTES);
        yield binary ? real(values, type) : (row, out) -> text(values.applyAsDouble(row), out);
      }
      case DecimalVector v when SqlType.of(source) == SqlType.UHUGEINT ->
          decimal(row -> unsigned(v.getObjectNotNull(row)), binary);
      case DecimalVector v -> binary ? decimal(v::getObjectNotNull, true) : decimalText(v);
      default -> null;
    };
  }

  private static Encoder integer(IntToLongFunction values, PgType type, boolean binary) {
    if (!binary) {
      return (row, out) -> out.digits(values.applyAsLong(row));
    }
    return switch (type) {
      case INT2 ->
          (row, out) ->
              out.int16(within(values.applyAsLong(row), Short.MIN_VALUE, Short.MAX_VALUE));
      case INT4 ->
          (row, out) ->
              out.int32(within(values.applyAsLong(row), Integer.MIN_VALUE, Integer.MAX_VALUE));
      case OID -> (row, out) -> out.int32(within(values.applyAsLong(row), 0, 0xFFFF_FFFFL));
      case INT8 -> (row, out) -> out.int64(values.applyAsLong(row));
      case NUMERIC -> decimal(row -> BigDecimal.valueOf(values.applyAsLong(row)), true);
      default -> real(row -> (double) values.applyAsLong(row), type);
    };
  }

  private static int within(long value, long min, long max) {
    if (value < min || value > max) {
      throw new PgException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          value + " is out of range for the type with which its column was described",
          "Cast the column to BIGINT.");
    }
    return (int) value;
  }

  private static Encoder real(IntToDoubleFunction values, PgType type) {
    return type == PgType.FLOAT4
        ? (row, out) -> out.int32(Float.floatToIntBits((float) values.applyAsDouble(row)))
        : (row, out) -> out.int64(Double.doubleToLongBits(values.applyAsDouble(row)));
  }

  private static Encoder decimal(IntFunction<BigDecimal> values, boolean binary) {
    return binary
        ? (row, out) -> binary(values.apply(row), out)
        : (row, out) -> out.text(values.apply(row).toPlainString());
  }

  private static BigDecimal unsigned(BigDecimal value) {
    return value.signum() < 0 ? value.add(BigDecimal.TWO.pow(2 * Long.SIZE)) : value;
  }

  private static Encoder decimalText(DecimalVector vector) {
    int scale = vector.getScale();
    long unit = scale > LONG_DIGITS ? 0 : BigInteger.TEN.pow(scale).longValue();
    ByteBuffer data = VectorBytes.of(vector.getDataBuffer());
    return (row, out) -> {
      long low = data.getLong(row * DecimalVector.TYPE_WIDTH);
      long high = data.getLong(row * DecimalVector.TYPE_WIDTH + Long.BYTES);
      if (unit == 0 || high != low >> 63 || low == Long.MIN_VALUE) {
        out.text(vector.getObjectNotNull(row).toPlainString());
        return;
      }
      if (low < 0) {
        out.int8('-');
      }
      out.digits(Math.abs(low) / unit);
      if (scale > 0) {
        out.int8('.');
        out.padded(Math.abs(low) % unit, scale);
      }
    };
  }

  private static void text(double value, MessageBuffer out) {
    if (value == Math.rint(value) && value != 0 && Math.abs(value) < 1e15) {
      out.digits((long) value);
    } else {
      shortest(Double.toString(value), Math.abs(value), FLOAT8_EXPONENT, out);
    }
  }

  private static void text(float value, MessageBuffer out) {
    shortest(Float.toString(value), Math.abs(value), FLOAT4_EXPONENT, out);
  }

  /** Converts Java's shortest notation of a number to PostgreSQL's. */
  private static void shortest(String java, double magnitude, int exponentMin, MessageBuffer out) {
    if (!Double.isFinite(magnitude) || magnitude == 0 || (magnitude > 1e-3 && magnitude < 1e6)) {
      out.text(java.endsWith(".0") ? java.substring(0, java.length() - 2) : java);
      return;
    }
    BigDecimal value = new BigDecimal(java).stripTrailingZeros();
    int exponent = value.precision() - value.scale() - 1;
    if (exponent > SMALL_EXPONENT && exponent < exponentMin) {
      out.text(value.toPlainString());
      return;
    }
    out.text(value.scaleByPowerOfTen(-exponent).toPlainString() + (exponent < 0 ? "e-" : "e+"));
    out.padded(Math.abs(exponent), 2);
  }

  /** Appends a numeric: the number of digits, the first digit's weight, sign, scale and digits. */
  static void binary(BigDecimal value, MessageBuffer out) {
    int fractionGroups = Math.ceilDiv(value.scale(), GROUP_DIGITS);
    String digits = value.abs().setScale(fractionGroups * GROUP_DIGITS).unscaledValue().toString();
    int groups = value.signum() == 0 ? 0 : Math.ceilDiv(digits.length(), GROUP_DIGITS);
    String padded = "0".repeat(Math.floorMod(-digits.length(), GROUP_DIGITS)) + digits;
    int count = groups;
    while (count > 0 && padded.startsWith("0000", (count - 1) * GROUP_DIGITS)) {
      count--;
    }
    out.int16(count);
    out.int16(groups == 0 ? 0 : groups - fractionGroups - 1);
    out.int16(value.signum() < 0 ? NEGATIVE : 0);
    out.int16(value.scale());
    for (int at = 0; at < count * GROUP_DIGITS; at += GROUP_DIGITS) {
      out.int16(Integer.parseInt(padded, at, at + GROUP_DIGITS, 10));
    }
  }

  /**
   * Reads a binary numeric. Returns a BigDecimal, or a Double for NaN and the infinities.
   *
   * @throws ArithmeticException if it is far too large or too precise for DuckDB
   * @throws IllegalArgumentException if it is malformed
   */
  static Number readBinary(ByteBuffer in) {
    int count = Short.toUnsignedInt(in.getShort());
    int weight = in.getShort();
    int sign = Short.toUnsignedInt(in.getShort());
    int scale = Short.toUnsignedInt(in.getShort());
    if (Math.max(count, Math.abs(weight)) > GROUPS_MAX) {
      throw new ArithmeticException("too many digits");
    }
    BigInteger digits = BigInteger.ZERO;
    for (int i = 0; i < count; i++) {
      BigInteger digit = BigInteger.valueOf(Short.toUnsignedInt(in.getShort()));
      if (digit.compareTo(GROUP) >= 0) {
        throw new IllegalArgumentException("invalid digit");
      }
      digits = digits.multiply(GROUP).add(digit);
    }
    BigDecimal magnitude = new BigDecimal(digits, (count - 1 - weight) * GROUP_DIGITS);
    return switch (sign) {
      case 0, NEGATIVE ->
          (sign == 0 ? magnitude : magnitude.negate())
              .setScale(Math.min(scale, GROUPS_MAX * GROUP_DIGITS));
      case NAN -> Double.valueOf(Double.NaN);
      case INFINITY -> Double.valueOf(Double.POSITIVE_INFINITY);
      case NEGATIVE_INFINITY -> Double.valueOf(Double.NEGATIVE_INFINITY);
      default -> throw new IllegalArgumentException("invalid sign");
    };
  }
}
