package dev.weir.formats;

import java.util.Arrays;

/** The values of one column of a block, as ranges of the block's bytes. Not thread-safe. */
final class ValueVector {
  static final byte MISSING = 0;

  /** An unquoted CSV value or a JSON boolean. */
  static final byte BARE = 1;

  static final byte QUOTED = 2;

  /** A JSON number. */
  static final byte NUMBER = 3;

  /** A JSON array or object. */
  static final byte NESTED = 4;

  /** The limit on positions, which share a {@code long} with the kind. */
  static final int POSITION_MAX = (1 << 24) - 1;

  private static final int INITIAL_CAPACITY = 16;

  private final int blockEnd;
  private long[] values = new long[INITIAL_CAPACITY];
  private int size;

  ValueVector(int blockEnd) {
    this.blockEnd = blockEnd;
  }

  /** Sets the value of a row after all rows set so far. The values in between are missing. */
  void set(int row, byte kind, int start, int end) {
    if (row >= values.length) {
      grow(row, end);
    }
    values[row] = (long) end << Integer.SIZE | (long) start << Byte.SIZE | kind;
    size = row + 1;
  }

  /** Extrapolates the number of rows from the first ones, unless the column is sparse. */
  private void grow(int row, int position) {
    int expected = (INITIAL_CAPACITY + 1) * blockEnd / position;
    boolean dense = row == INITIAL_CAPACITY && size == row;
    values = Arrays.copyOf(values, dense ? expected + expected / 4 : row * 2);
  }

  /** Returns the number of rows up to the last that was set. */
  int size() {
    return size;
  }

  byte kind(int row) {
    return row < size ? (byte) values[row] : MISSING;
  }

  int start(int row) {
    return (int) values[row] >>> Byte.SIZE;
  }

  int end(int row) {
    return (int) (values[row] >>> Integer.SIZE);
  }
}
