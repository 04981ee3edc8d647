package dev.weir.formats.source;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Searches the bytes of a {@code TextBlock} eight at a time (SIMD within a register). */
public final class ByteSearch {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long ONES = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;
  private static final long QUOTES = ONES * '"';

  private ByteSearch() {}

  /**
   * Returns the position of the next double quote, control character or {@code other}, which must
   * be ASCII. The block's terminator ends the search.
   */
  public static int findSpecial(byte[] bytes, int from, char other) {
    long others = ONES * other;
    for (int at = from; ; at += Long.BYTES) {
      long word = word(bytes, at);
      // A borrow can only mark bytes after the first match.
      long found =
          (((word ^ QUOTES) - ONES) | ((word ^ others) - ONES) | (word - ONES * ' '))
              & ~word
              & HIGH_BITS;
      if (found != 0) {
        return at + (Long.numberOfTrailingZeros(found) >>> 3);
      }
    }
  }

  /** Returns the first position of an ASCII character, or {@code to} if there is none. */
  public static int find(byte[] bytes, int from, int to, char wanted) {
    for (int at = from; at < to; at += Long.BYTES) {
      long found = zeros(word(bytes, at) ^ (ONES * wanted));
      if (found != 0) {
        return Math.min(to, at + (Long.numberOfTrailingZeros(found) >>> 3));
      }
    }
    return to;
  }

  public static boolean hasOddQuotes(byte[] bytes, int from, int to) {
    long parity = 0;
    int at = from;
    for (; at <= to - Long.BYTES; at += Long.BYTES) {
      parity ^= zeros(word(bytes, at) ^ QUOTES);
    }
    for (; at < to; at++) {
      parity ^= bytes[at] == '"' ? 1 : 0;
    }
    return Long.bitCount(parity) % 2 == 1;
  }

  /** Faster than {@code Arrays.equals} for the few bytes of a key or word. */
  public static boolean startsWith(byte[] bytes, int at, byte[] prefix) {
    if (at + prefix.length > bytes.length) {
      return false;
    }
    int last = prefix.length - Long.BYTES;
    if (last < 0) {
      int equal = 0;
      while (equal < prefix.length && bytes[at + equal] == prefix[equal]) {
        equal++;
      }
      return equal == prefix.length;
    }
    int i = 0;
    while (word(bytes, at + i) == word(prefix, i)) {
      if (i == last) {
        return true;
      }
      i = Math.min(i + Long.BYTES, last);
    }
    return false;
  }

  public static boolean isAscii(byte[] bytes, int length) {
    long bits = 0;
    int at = 0;
    for (; at <= length - Long.BYTES; at += Long.BYTES) {
      bits |= word(bytes, at);
    }
    for (; at < length; at++) {
      bits |= bytes[at];
    }
    return (bits & HIGH_BITS) == 0;
  }

  public static int skipDigits(byte[] bytes, int from, int to) {
    int at = from;
    while (at < to && (char) (bytes[at] - '0') <= 9) {
      at++;
    }
    return at;
  }

  private static long word(byte[] bytes, int at) {
    return (long) WORDS.get(bytes, at);
  }

  /** Sets the high bit of each zero byte, and no other bit. */
  private static long zeros(long word) {
    return ~(((word & ~HIGH_BITS) + ~HIGH_BITS) | word) & HIGH_BITS;
  }
}
