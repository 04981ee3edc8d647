package dev.weir.storage.iceberg;

import java.util.Collection;

/**
 * A data file's size and the range of its first key column.
 *
 * @param deletedShare the share of its rows that is deleted, from 0 to 1
 * @param lower the rank of its lower bound among the bounds of the files of its partition; -1 if
 *     unknown
 * @param upper the rank of its upper bound; -1 if unknown
 */
public record FileKeyRange(String location, long bytes, double deletedShare, int lower, int upper) {
  /**
   * Returns whether the keys of two files interleave. Ranges that only touch do not overlap,
   * because the rows with one value of a composite key's first column can span several sorted
   * files.
   */
  public boolean overlaps(FileKeyRange other) {
    return lower < other.upper && other.lower < upper && !location.equals(other.location);
  }

  /** Returns whether the file is large enough to be a key range of its own. */
  public boolean isLarge(long targetBytes) {
    return bytes >= targetBytes / 2;
  }

  /** Returns the total size of files. */
  public static long bytesOf(Collection<FileKeyRange> files) {
    return files.stream().mapToLong(FileKeyRange::bytes).sum();
  }
}
