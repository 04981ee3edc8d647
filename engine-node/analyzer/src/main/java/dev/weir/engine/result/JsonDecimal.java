package dev.weir.engine.result;

import dev.weir.types.SqlType;
import java.math.BigInteger;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.DecimalVector;

/** Writes decimals as JSON, including HUGEINT values, which are exported as decimals. */
final class JsonDecimal {
  private static final long BYTES = DecimalVector.TYPE_WIDTH;

  private JsonDecimal() {}

  static JsonColumn of(DecimalVector vector, SqlType type) {
    boolean isInteger = type.family() == SqlType.Family.INTEGER;
    int scale = vector.getScale();
    return (row, out) -> {
      ArrowBuf data = vector.getDataBuffer();
      long low = data.getLong(row * BYTES);
      long high = data.getLong(row * BYTES + Long.BYTES);
      boolean isLong = high == low >> 63;
      if (isInteger) {
        if (isLong && (high == 0 || type == SqlType.HUGEINT)) {
          out.integer(low);
        } else {
          BigInteger bits = vector.getObjectNotNull(row).unscaledValue();
          out.integer(type == SqlType.HUGEINT ? bits : bits.mod(BigInteger.TWO.pow(2 * Long.SIZE)));
        }
      } else if (isLong && low != Long.MIN_VALUE) {
        fixed(low, scale, out);
      } else {
        out.quotedAscii(vector.getObjectNotNull(row).toPlainString());
      }
    };
  }

  /** Writes {@code unscaled} as a quoted decimal with the given scale. */
  private static void fixed(long unscaled, int scale, JsonOutput out) {
    out.raw('"');
    if (unscaled < 0) {
      out.raw('-');
    }
    long rest = Math.abs(unscaled);
    if (scale == 0) {
      out.digits(rest);
    } else if (scale > 18) {
      // 10^scale does not fit in a long, so all digits of the value are fractional.
      out.raw('0');
      out.raw('.');
      out.padded(rest, scale);
    } else {
      long unit = POWERS[scale];
      out.digits(rest / unit);
      out.raw('.');
      out.padded(rest % unit, scale);
    }
    out.raw('"');
  }

  private static final long[] POWERS = new long[19];

  static {
    POWERS[0] = 1;
    for (int i = 1; i < POWERS.length; i++) {
      POWERS[i] = POWERS[i - 1] * 10;
    }
  }
}
