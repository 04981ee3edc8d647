package dev.weir.engine.load.reader;

import dev.weir.contracts.error.WeirException;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The rows of a file of text or of a sheet, one after the other. Not thread-safe. */
interface Rows extends Closeable {

  /**
   * Goes to the next row; false at the end.
   *
   * @throws WeirException BAD_INPUT_FILE when the file cannot be read on
   */
  boolean next() throws IOException;

  /** Number of the line in which the row begins, from 1. */
  long line();

  /** Number of values. */
  int size();

  /** Why the row cannot be understood; null when it can. */
  @Nullable String fault();

  /** A value without its quotes; empty when there is nothing. */
  String value(int index);

  /** Whether the value was in quotes. */
  boolean isQuoted(int index);

  /** Whether the file stores the value as a number, which always has a decimal point. */
  default boolean isNumber(int index) {
    return false;
  }

  /** Whether there is nothing, not even quotes. */
  boolean isMissing(int index);

  /** Whether the row has no value, or only blanks. */
  boolean isBlank();

  /** The row as text, cut to {@code lengthMax} characters. */
  String row(int lengthMax);
}
