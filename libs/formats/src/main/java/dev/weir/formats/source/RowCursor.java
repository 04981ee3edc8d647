package dev.weir.formats.source;

import dev.weir.contracts.error.WeirException;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A cursor over the rows of a text file or sheet. Not thread-safe. */
public interface RowCursor extends Closeable {
  /** Maximum characters per row. Each concurrent reader holds several copies of a row. */
  int ROW_LENGTH_MAX = (int) Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 64);

  /** Maximum values per row; far above the maximum number of table columns. */
  int VALUES_MAX = 20_000;

  /**
   * Advances to the next row. Returns false at the end.
   *
   * @throws WeirException BAD_INPUT_FILE if the rest of the file is unreadable
   */
  boolean next() throws IOException;

  /** Returns the one-based line number where the row starts. */
  long line();

  /** Returns the number of values in the row. */
  int size();

  /** Returns why the row is malformed, or null if it is not. */
  @Nullable String fault();

  /** Returns a value without its quotes; an empty string if it is missing. */
  String value(int index);

  /** Returns whether the value was quoted. */
  boolean isQuoted(int index);

  /**
   * Returns whether the file stores the value as a number, in which case the decimal separator is a
   * point.
   */
  default boolean isNumber(int index) {
    return false;
  }

  /** Returns whether the value is missing. A quoted empty string is not missing. */
  boolean isMissing(int index);

  /** Returns whether the row is empty or contains only whitespace. */
  boolean isBlank();

  /** Returns the row as text, truncated to {@code lengthMax} characters. */
  String row(int lengthMax);
}
