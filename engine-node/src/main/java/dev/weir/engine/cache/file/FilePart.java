package dev.weir.engine.cache.file;

import java.util.List;

/**
 * The unit of fetching and eviction: one column of a copy, or its base part.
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
