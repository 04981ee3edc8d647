package dev.weir.engine.cache.file;

import dev.weir.contracts.engine.v1.ColumnRange;
import dev.weir.contracts.engine.v1.FileRange;
import dev.weir.engine.cache.file.Request.Slice;
import java.nio.ByteBuffer;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Reads cached bytes for another node, verifying their checksums first. */
final class LentBytes {
  private LentBytes() {}

  /**
   * Reads the requested range.
   *
   * @param entries the entries of the requested columns, pinned during the read
   * @return null if any requested bytes are missing or corrupt
   */
  static byte @Nullable [] read(
      CacheFolder folder, FileRange wanted, Collection<CacheIndex.Entry> entries) {
    if (wanted.getLength() > Request.BYTES_MAX) {
      return null;
    }
    Copy copy = new Copy(wanted.getLocation(), wanted.getRowGroup());
    byte[] bytes = folder.read(copy, new Range(wanted.getOffset(), wanted.getLength()));
    return bytes != null
            && wanted.getColumnsList().stream()
                .allMatch(column -> isRight(bytes, wanted.getOffset(), column, entries))
        ? bytes
        : null;
  }

  private static boolean isRight(
      byte[] bytes, long offset, ColumnRange column, Collection<CacheIndex.Entry> entries) {
    Range range = new Range(column.getOffset(), column.getLength());
    long from = range.offset() - offset;
    if (from < 0 || from + range.length() > bytes.length) {
      return false;
    }
    for (CacheIndex.Entry entry : entries) {
      for (Slice slice : Request.slices(0, entry.part())) {
        if (entry.part().id() == column.getColumn() && slice.range().equals(range)) {
          ByteBuffer some = ByteBuffer.wrap(bytes, Math.toIntExact(from), column.getLength());
          return entry.sums()[slice.number()] == Request.sum(some);
        }
      }
    }
    return false;
  }
}
