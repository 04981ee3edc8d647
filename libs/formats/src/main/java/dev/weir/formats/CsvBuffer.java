package dev.weir.formats;

import dev.weir.formats.source.ByteSearch;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Rows in the format of {@link RowFile#copy}, as UTF-8. Not thread-safe. */
final class CsvBuffer {
  /** Limits the expansion of a block, as by missing keys or the scale of decimals. */
  private static final int BYTES_MAX = 4 << 20;

  private static final int LONG_DIGITS = 19;

  private byte[] bytes;
  private int length;
  private int rowStart;
  private int longestRow;

  CsvBuffer(int capacity) {
    this.bytes = new byte[capacity];
  }

  void startRow(long index, long line) throws NotCleanException {
    reserve(2 * LONG_DIGITS + 1);
    rowStart = length;
    appendNumber(index);
    bytes[length++] = ',';
    appendNumber(line);
  }

  void addNull() throws NotCleanException {
    reserve(1);
    bytes[length++] = ',';
  }

  /** Adds one or more values that are already valid CSV. */
  void addRaw(byte[] source, int from, int to) throws NotCleanException {
    reserve(to - from + 1);
    bytes[length++] = ',';
    append(source, from, to);
  }

  /** Adds a value from an array that is padded like a {@link TextBlock}. */
  void addQuoted(byte[] source, int from, int to) throws NotCleanException {
    reserve(2 * (to - from) + 3);
    bytes[length++] = ',';
    int at = from;
    do {
      int quote = ByteSearch.find(source, at, to, '"');
      bytes[length++] = '"';
      append(source, at, quote);
      bytes[length++] = '"';
      at = quote + 1;
    } while (at <= to);
  }

  /** Adds the values between two {@link #length} positions of another buffer. */
  void addValues(CsvBuffer source, int from, int to) throws NotCleanException {
    reserve(to - from);
    append(source.bytes, from, to);
  }

  int length() {
    return length;
  }

  void add(@Nullable String value) throws NotCleanException {
    if (value == null) {
      addNull();
      return;
    }
    String quoted = '"' + value.replace("\"", "\"\"") + '"';
    byte[] encoded = quoted.getBytes(StandardCharsets.UTF_8);
    NotCleanException.require(
        quoted.equals(new String(encoded, StandardCharsets.UTF_8)), "a surrogate is unpaired");
    addRaw(encoded, 0, encoded.length);
  }

  void endRow() throws NotCleanException {
    reserve(1);
    bytes[length++] = '\n';
    longestRow = Math.max(longestRow, length - rowStart);
  }

  /** Returns the length of the longest row, in bytes. */
  int longestRow() {
    return longestRow;
  }

  void writeTo(OutputStream out) throws IOException {
    out.write(bytes, 0, length);
  }

  private void append(byte[] source, int from, int to) {
    System.arraycopy(source, from, bytes, length, to - from);
    length += to - from;
  }

  private void appendNumber(long number) {
    int start = length++;
    for (long power = 10; power <= number; power *= 10) {
      length++;
    }
    long rest = number;
    for (int at = length - 1; at >= start; at--) {
      bytes[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
  }

  private void reserve(int more) throws NotCleanException {
    if (length + more > bytes.length) {
      NotCleanException.require(length + more <= BYTES_MAX, "the rows expand too much");
      bytes = Arrays.copyOf(bytes, Math.min(BYTES_MAX, 2 * (length + more)));
    }
  }
}
