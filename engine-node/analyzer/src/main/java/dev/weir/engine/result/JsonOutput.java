package dev.weir.engine.result;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.apache.arrow.memory.ArrowBuf;

/**
 * Writes JSON as bytes into a buffer that is periodically flushed to a stream, also within a large
 * value. A failure of the stream is an {@link java.io.UncheckedIOException}. Not thread-safe.
 */
final class JsonOutput {
  /**
   * The largest integer magnitude that JavaScript represents exactly. Larger integers are written
   * as strings.
   */
  static final long EXACT_MAX = 1L << 53;

  /**
   * Numbers whose magnitude is between PLAIN_MIN and PLAIN_MAX are written without an exponent, as
   * in JavaScript.
   */
  private static final double PLAIN_MIN = 1e-6;

  private static final double PLAIN_MAX = 1e21;

  private static final int FLUSH_THRESHOLD_BYTES = 64 * 1024;

  /**
   * Size of the pieces in which a value is encoded. A multiple of 3, so Base64 needs no padding.
   */
  private static final int PIECE_BYTES = 48 * 1024;

  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NULL = {'n', 'u', 'l', 'l'};

  private final OutputStream out;
  private byte[] bytes = new byte[4096];
  private int size;

  JsonOutput(OutputStream out) {
    this.out = out;
  }

  /** Flushes if enough output is buffered. Must be called in every loop over values. */
  void flushIfFull() {
    if (size >= FLUSH_THRESHOLD_BYTES) {
      flush();
    }
  }

  void flush() {
    try {
      out.write(bytes, 0, size);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    size = 0;
  }

  void raw(char ascii) {
    ensureCapacity(1);
    bytes[size++] = (byte) ascii;
  }

  void raw(byte[] ascii) {
    ensureCapacity(ascii.length);
    System.arraycopy(ascii, 0, bytes, size, ascii.length);
    size += ascii.length;
  }

  void writeNull() {
    raw(NULL);
  }

  void bool(boolean value) {
    ascii(value ? "true" : "false");
  }

  /** Writes ASCII text verbatim, without quotes. */
  @SuppressWarnings("deprecation") // The only way to copy Latin-1 bytes without an encoder.
  void ascii(String text) {
    int length = text.length();
    ensureCapacity(length);
    text.getBytes(0, length, bytes, size);
    size += length;
  }

  /** Writes quoted ASCII text that needs no escaping. */
  void quotedAscii(String text) {
    raw('"');
    ascii(text);
    raw('"');
  }

  /** Writes a quoted and escaped string. */
  void text(String value) {
    byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
    raw('"');
    escaped(utf8, 0, utf8.length);
    raw('"');
  }

  /** Writes a quoted and escaped UTF-8 string from an Arrow buffer. */
  void text(ArrowBuf from, long at, int length) {
    raw('"');
    for (int done = 0; done < length; ) {
      flushIfFull();
      int piece = Math.min(PIECE_BYTES, length - done);
      ensureCapacity(piece);
      from.getBytes(at + done, bytes, size, piece);
      size += piece;
      escapeFrom(size - piece);
      done += piece;
    }
    raw('"');
  }

  /** Writes a part of a UTF-8 string, escaped and without quotes. */
  void escaped(byte[] utf8, int offset, int length) {
    flushIfFull();
    ensureCapacity(length);
    System.arraycopy(utf8, offset, bytes, size, length);
    size += length;
    escapeFrom(size - length);
  }

  void base64(ArrowBuf from, long at, int length) {
    raw('"');
    for (int done = 0; done < length; ) {
      flushIfFull();
      byte[] piece = new byte[Math.min(PIECE_BYTES, length - done)];
      from.getBytes(at + done, piece);
      raw(Base64.getEncoder().encode(piece));
      done += piece.length;
    }
    raw('"');
  }

  /** Writes an integer, as a string if JavaScript would round it. */
  void integer(long value) {
    boolean exact = value <= EXACT_MAX && value >= -EXACT_MAX;
    if (exact) {
      digits(value);
    } else {
      raw('"');
      digits(value);
      raw('"');
    }
  }

  void integer(BigInteger value) {
    if (value.bitLength() < Long.SIZE) {
      integer(value.longValue());
    } else {
      quotedAscii(value.toString());
    }
  }

  void real(double value) {
    if (Double.isFinite(value)) {
      ascii(plain(Double.toString(value), Math.abs(value)));
    } else {
      quotedAscii(Double.toString(value));
    }
  }

  void real(float value) {
    if (Float.isFinite(value)) {
      ascii(plain(Float.toString(value), Math.abs(value)));
    } else {
      quotedAscii(Float.toString(value));
    }
  }

  /**
   * Converts exponent notation to plain notation such as {@code 12345678.9}, unless the value is
   * very large or very small.
   */
  private static String plain(String shortest, double size) {
    if (shortest.indexOf('E') < 0 || size < PLAIN_MIN || size >= PLAIN_MAX) {
      return shortest;
    }
    String digits = new BigDecimal(shortest).toPlainString();
    return digits.indexOf('.') < 0 ? digits + ".0" : digits;
  }

  /** Writes the decimal digits of {@code value}. */
  void digits(long value) {
    if (value == Long.MIN_VALUE) {
      ascii("-9223372036854775808");
      return;
    }
    ensureCapacity(20);
    long rest = value;
    if (rest < 0) {
      bytes[size++] = '-';
      rest = -rest;
    }
    int end = size + digitCount(rest);
    int at = end;
    do {
      bytes[--at] = (byte) ('0' + rest % 10);
      rest /= 10;
    } while (rest > 0);
    size = end;
  }

  /** Writes a non-negative value zero-padded to exactly {@code count} digits. */
  void padded(long value, int count) {
    ensureCapacity(count);
    long rest = value;
    for (int at = size + count; at > size; rest /= 10) {
      bytes[--at] = (byte) ('0' + rest % 10);
    }
    size += count;
  }

  private static int digitCount(long value) {
    int count = 1;
    for (long limit = 10; value >= limit && count < 19; count++) {
      limit = count == 18 ? Long.MAX_VALUE : limit * 10;
    }
    return count;
  }

  /** Escapes the buffer in place from {@code start}. Does nothing if no byte needs escaping. */
  private void escapeFrom(int start) {
    int extra = 0;
    for (int i = start; i < size; i++) {
      extra += escapeLength(bytes[i]) - 1;
    }
    if (extra == 0) {
      return;
    }
    ensureCapacity(extra);
    int from = size;
    int to = size + extra;
    size = to;
    while (from > start) {
      byte b = bytes[--from];
      int length = escapeLength(b);
      to -= length;
      escape(b, length, to);
    }
  }

  private void escape(byte b, int length, int to) {
    if (length == 1) {
      bytes[to] = b;
      return;
    }
    bytes[to] = '\\';
    if (length == 2) {
      bytes[to + 1] =
          (byte)
              switch (b) {
                case '\n' -> 'n';
                case '\r' -> 'r';
                case '\t' -> 't';
                default -> b;
              };
      return;
    }
    bytes[to + 1] = 'u';
    bytes[to + 2] = '0';
    bytes[to + 3] = '0';
    bytes[to + 4] = HEX[b >> 4];
    bytes[to + 5] = HEX[b & 15];
  }

  private static int escapeLength(byte b) {
    if (b == '"' || b == '\\' || b == '\n' || b == '\r' || b == '\t') {
      return 2;
    }
    return b >= 0 && b < 0x20 ? 6 : 1;
  }

  private void ensureCapacity(int more) {
    if (bytes.length - size < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, Math.addExact(size, more)));
    }
  }
}
