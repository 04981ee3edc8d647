package dev.weir.engine.result;

import java.math.BigInteger;
import java.util.Arrays;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.VarBinaryVector;

/** Encodes binary values, and decodes the types that DuckDB exports in its own binary format. */
public final class JsonBinary {
  /** Size of the BIGNUM header, which holds the sign and length. */
  private static final int BIGNUM_HEADER_BYTES = 3;

  private JsonBinary() {}

  static JsonColumn base64(VarBinaryVector vector) {
    return (row, out) ->
        out.base64(vector.getDataBuffer(), vector.getStartOffset(row), vector.getValueLength(row));
  }

  /**
   * Writes BIT values as strings of zeros and ones. The first byte of a value holds the number of
   * padding bits at the start of the second byte.
   */
  static JsonColumn bits(VarBinaryVector vector) {
    return (row, out) -> {
      ArrowBuf data = vector.getDataBuffer();
      long start = vector.getStartOffset(row);
      long end = (start + vector.getValueLength(row)) * Byte.SIZE;
      out.raw('"');
      for (long i = (start + 1) * Byte.SIZE + data.getByte(start); i < end; i++) {
        out.flushIfFull();
        int bit = data.getByte(i / Byte.SIZE) >> (Byte.SIZE - 1 - (int) (i % Byte.SIZE)) & 1;
        out.raw((char) ('0' + bit));
      }
      out.raw('"');
    };
  }

  /**
   * Decodes a BIGNUM: a header whose first bit is the sign, followed by the big-endian magnitude,
   * which is inverted for negative values.
   */
  public static BigInteger bignum(byte[] value) {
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
