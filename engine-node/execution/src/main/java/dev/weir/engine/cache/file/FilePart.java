package dev.weir.engine.cache.file;

import java.util.List;

/**
 * The unit in which the file cache fetches and evicts data: either one column of a data file, or
 * the file's base part, which holds the footer.
 *
 * @param id the column's Iceberg field ID, or {@link #BASE}
 * @param ranges the part's byte ranges, ordered by offset
 */
record FilePart(LocalCopy copy, int id, List<ByteRange> ranges) {
  /** ID of the part that every reader needs: the footer and any columns without field IDs. */
  static final int BASE = 0;

  long bytes() {
    return ranges.stream().mapToLong(ByteRange::length).sum();
  }

  boolean isBase() {
    return id == BASE;
  }
}
