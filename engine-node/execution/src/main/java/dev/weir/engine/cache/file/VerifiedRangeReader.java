package dev.weir.engine.cache.file;

import dev.weir.contracts.engine.v1.ColumnRange;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.engine.cache.file.RangeRequest.Slice;
import java.nio.ByteBuffer;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Reads cached bytes for another node, verifying their checksums first. */
final class VerifiedRangeReader {
  private VerifiedRangeReader() {}

  /**
   * Reads the requested range.
   *
   * @param entries the entries of the requested columns, pinned during the read
   * @return null if any requested bytes are missing or corrupt
   */
  static byte @Nullable [] read(
      CacheDirectory folder, FileRange desired, Collection<CacheIndex.Entry> entries) {
    if (desired.getLength() > RangeRequest.BYTES_MAX) {
      return null;
    }
    LocalCopy copy = new LocalCopy(desired.getLocation(), desired.getRowGroup());
    byte[] bytes = folder.read(copy, new ByteRange(desired.getOffset(), desired.getLength()));
    return bytes != null
            && desired.getColumnsList().stream()
                .allMatch(column -> checksumMatches(bytes, desired.getOffset(), column, entries))
        ? bytes
        : null;
  }

  private static boolean checksumMatches(
      byte[] bytes, long offset, ColumnRange column, Collection<CacheIndex.Entry> entries) {
    ByteRange range = new ByteRange(column.getOffset(), column.getLength());
    long from = range.offset() - offset;
    if (from < 0 || from + range.length() > bytes.length) {
      return false;
    }
    for (CacheIndex.Entry entry : entries) {
      for (Slice slice : RangeRequest.slices(0, entry.part())) {
        if (entry.part().id() == column.getColumn() && slice.range().equals(range)) {
          ByteBuffer some = ByteBuffer.wrap(bytes, Math.toIntExact(from), column.getLength());
          return entry.checksums()[slice.number()] == RangeRequest.checksum(some);
        }
      }
    }
    return false;
  }
}
