package dev.weir.engine.result;

import java.math.BigInteger;
import java.util.Arrays;

/** Decodes the types that DuckDB exports in its own binary format. */
final class JsonBinary {
  /** Size of the BIGNUM header, which holds the sign and length. */
  private static final int BIGNUM_HEADER_BYTES = 3;

  private JsonBinary() {}

  /**
   * Formats a BIT value as a string of zeros and ones. The first byte of the value holds the number
   * of padding bits at the start of the second byte.
   */
  static String bits(byte[] value) {
    int padding = value[0];
    StringBuilder text = new StringBuilder();
    for (int i = Byte.SIZE + padding; i < value.length * Byte.SIZE; i++) {
      int bit = value[i / Byte.SIZE] >> (Byte.SIZE - 1 - i % Byte.SIZE) & 1;
      text.append((char) ('0' + bit));
    }
    return text.toString();
  }

  /**
   * Decodes a BIGNUM: a header whose first bit is the sign, followed by the big-endian magnitude,
   * which is inverted for negative values.
   */
  static BigInteger bignum(byte[] value) {
    boolean negative = (value[0] & 0x80) == 0;
    byte[] magnitude = Arrays.copyOfRange(value, BIGNUM_HEADER_BYTES, value.length);
    if (!negative) {
      return new BigInteger(1, magnitude);
    }
    for (int i = 0; i < magnitude.length; i++) {
      magnitude[i] = (byte) ~magnitude[i];
    }
    return new BigInteger(-1, magnitude);
  }
}
