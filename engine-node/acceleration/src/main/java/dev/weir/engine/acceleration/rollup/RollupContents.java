package dev.weir.engine.acceleration.rollup;

import java.util.List;
import java.util.stream.Stream;

/**
 * The stored state of a rollup. Immutable.
 *
 * @param total the aggregates of one whole snapshot, which queries read
 * @param parts the aggregates of disjoint sets of data files, from which a total is assembled after
 *     a commit has removed or changed files
 */
record RollupContents(RollupColumns columns, Partial total, List<Partial> parts) {
  /** A query verifies and opens each file. */
  private static final int UNMERGED_FILES_MAX = 16;

  /** Below this size, reading the unmerged rows costs less than opening the files. */
  private static final int UNMERGED_ROWS_MIN = 50_000;

  long rows() {
    return RollupFile.rowsOf(total.files());
  }

  boolean needsMerge() {
    long first = total.files().getFirst().rows();
    return total.files().size() > UNMERGED_FILES_MAX
        || rows() - first > Math.max(UNMERGED_ROWS_MIN, first / 2);
  }

  long bytes() {
    return files().distinct().mapToLong(RollupFile::bytes).sum();
  }

  void retain() {
    files().forEach(RollupFile::retain);
  }

  void release() {
    files().forEach(RollupFile::release);
  }

  private Stream<RollupFile> files() {
    return Stream.concat(Stream.of(total), parts.stream()).flatMap(part -> part.files().stream());
  }
}
