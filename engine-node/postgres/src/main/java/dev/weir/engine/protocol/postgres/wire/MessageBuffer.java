package dev.weir.engine.protocol.postgres.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A growable buffer of messages for a client, in network byte order. Not thread-safe. */
public final class MessageBuffer {
  /** The size at which a buffer of rows is sent. */
  public static final int CHUNK_BYTES = 64 << 10;

  /** The capacity limit, which in effect limits the size of a row. */
  private static final int BYTES_MAX = 32 << 20;

  private static final int IDLE_BYTES = 1 << 10;
  private static final int LONG_DIGITS = 19;

  private byte[] bytes = new byte[IDLE_BYTES];
  private int size;

  public int size() {
    return size;
  }

  /** Returns the backing array, which is valid until the next write. */
  public byte[] array() {
    return bytes;
  }

  /** Discards all bytes after the first {@code length}. */
  public void truncate(int length) {
    size = length;
  }

  /** Releases the memory of an empty buffer that has grown. */
  public void shrink() {
    if (size == 0 && bytes.length > IDLE_BYTES) {
      bytes = new byte[IDLE_BYTES];
    }
  }

  /** Starts a message, and returns the position to pass to {@link #endMessage}. */
  public int beginMessage(char type) {
    int8(type);
    return beginValue();
  }

  public void endMessage(int start) {
    put(start, size - start);
  }

  /** Starts a value that follows its length, and returns the position for {@link #endValue}. */
  public int beginValue() {
    return extend(Integer.BYTES);
  }

  public void endValue(int start) {
    put(start, size - start - Integer.BYTES);
  }

  /** Appends a message without content. */
  public void message(char type) {
    endMessage(beginMessage(type));
  }

  /** Appends a CommandComplete message. */
  public void commandComplete(String tag) {
    int start = beginMessage('C');
    string(tag);
    endMessage(start);
  }

  /** Appends {@code length} bytes that the caller fills in {@link #array}; returns their offset. */
  public int extend(int length) {
    if (length > bytes.length - size) {
      grow(length);
    }
    size += length;
    return size - length;
  }

  private void grow(int length) {
    long needed = (long) size + length;
    if (needed > BYTES_MAX) {
      throw new PgException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a row exceeds the limit of " + BYTES_MAX + " bytes",
          "Select shorter values, or use Flight SQL.");
    }
    bytes = Arrays.copyOf(bytes, Math.clamp(2L * bytes.length, (int) needed, BYTES_MAX));
  }

  public void int8(int value) {
    int at = extend(1);
    bytes[at] = (byte) value;
  }

  public void int16(int value) {
    int at = extend(Short.BYTES);
    bytes[at] = (byte) (value >> 8);
    bytes[at + 1] = (byte) value;
  }

  public void int32(int value) {
    put(extend(Integer.BYTES), value);
  }

  public void int64(long value) {
    int32((int) (value >> 32));
    int32((int) value);
  }

  public void bytes(byte[] value) {
    bytes(value, 0, value.length);
  }

  public void bytes(byte[] value, int offset, int length) {
    int at = extend(length);
    System.arraycopy(value, offset, bytes, at, length);
  }

  public void text(String value) {
    bytes(value.getBytes(StandardCharsets.UTF_8));
  }

  /** Appends a string and its terminator. A NUL character inside it becomes U+FFFD. */
  public void string(String value) {
    text(value.replace('\0', (char) 0xFFFD));
    int8(0);
  }

  /** Appends a number in decimal notation. */
  public void digits(long value) {
    if (value == Long.MIN_VALUE) {
      text(Long.toString(value));
      return;
    }
    if (value < 0) {
      int8('-');
    }
    padded(Math.abs(value), 1);
  }

  /** Appends a non-negative number with at least {@code width} digits. */
  public void padded(long value, int width) {
    int count = 1;
    for (long limit = 10; count < LONG_DIGITS && value >= limit; limit *= 10) {
      count++;
    }
    int start = extend(Math.max(count, width));
    byte[] target = bytes;
    int at = size;
    long rest = value;
    for (; at - start >= 2; rest /= 100) {
      int pair = (int) (rest % 100);
      target[--at] = (byte) ('0' + pair % 10);
      target[--at] = (byte) ('0' + pair / 10);
    }
    if (at > start) {
      target[start] = (byte) ('0' + rest);
    }
  }

  /** Appends a number from 0 to 99 with two digits, after a separator. */
  public void twoDigits(char separator, int value) {
    int at = extend(3);
    bytes[at] = (byte) separator;
    bytes[at + 1] = (byte) ('0' + value / 10);
    bytes[at + 2] = (byte) ('0' + value % 10);
  }

  private void put(int at, int value) {
    bytes[at] = (byte) (value >> 24);
    bytes[at + 1] = (byte) (value >> 16);
    bytes[at + 2] = (byte) (value >> 8);
    bytes[at + 3] = (byte) value;
  }
}
