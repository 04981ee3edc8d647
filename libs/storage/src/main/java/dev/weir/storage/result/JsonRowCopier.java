package dev.weir.storage.result;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Copies rows from a JSON array of arrays without whitespace. A JSON parser would hold each string
 * in memory. Each instance reads one array.
 */
final class JsonRowCopier {
  private static final int BUFFER_BYTES = 16 << 10;

  private int depth;
  private boolean inString;
  private boolean escaped;

  private JsonRowCopier() {}

  /** Copies the rows {@code from} (inclusive) to {@code to} (exclusive), separated by commas. */
  static void copy(InputStream in, long from, long to, OutputStream out) throws IOException {
    JsonRowCopier scanner = new JsonRowCopier();
    byte[] buffer = new byte[BUFFER_BYTES];
    long row = -1;
    while (row < to) {
      int length = in.read(buffer);
      if (length < 0) {
        throw new EOFException("the stored result has fewer rows than expected");
      }
      int start = row >= from ? 0 : length;
      int end = length;
      for (int i = 0; i < length && row < to; i++) {
        if (scanner.isBetweenRows(buffer[i])) {
          row++;
          start = row == from ? i + 1 : start;
          end = row == to ? i : end;
        }
      }
      out.write(buffer, start, end - start);
    }
  }

  /** Consumes a byte, and returns whether it is a bracket or comma of the outer array. */
  private boolean isBetweenRows(byte next) {
    if (inString) {
      inString = escaped || next != '"';
      escaped = !escaped && next == '\\';
      return false;
    }
    inString = next == '"';
    return switch (next) {
      case '[' -> ++depth == 1;
      case ']' -> --depth == 0;
      default -> next == ',' && depth == 1;
    };
  }
}
