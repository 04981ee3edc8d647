package dev.weir.formats;

import java.io.IOException;

/**
 * A strict subset of a file format that can be parsed in independent blocks. A block boundary is
 * only a guess until the preceding block has been parsed up to it. Thread-safe.
 */
interface BlockSyntax {
  /** Returns the line number at which the first block starts. */
  long firstLine();

  /** Returns the position where the first block starts. */
  int findStart(byte[] bytes, int from, int to) throws NotCleanException;

  /** Returns the probable start of the last row, or {@code from} if there is no later row. */
  int findBoundary(byte[] bytes, int from, int to);

  /** Splits a block into values. Escape sequences are decoded in place. */
  RowBlock parse(TextBlock text) throws IOException;
}
