package dev.weir.engine.cache.file;

import java.util.List;

/**
 * A part of a copy that is fetched, kept and given up as a whole: one column of it, or what every
 * reader needs.
 *
 * @param id Iceberg's id of the column, or {@link #BASE}
 * @param ranges where it is, in order
 */
record FilePart(Copy copy, int id, List<Range> ranges) {
  /** What every reader needs: the footer, and columns that nobody can tell apart. */
  static final int BASE = 0;

  /** How much it is. */
  long bytes() {
    return ranges.stream().mapToLong(Range::length).sum();
  }

  boolean isBase() {
    return id == BASE;
  }
}
