package dev.weir.engine.cache.file;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * One object store request for a byte range of a data file.
 *
 * @param slices the checksummed pieces of column data that the range covers, ordered by offset
 */
record RangeRequest(ByteRange range, List<Slice> slices) {
  /** Maximum size of one request. */
  static final int BYTES_MAX = 4 << 20;

  /** Byte ranges separated by at most this many bytes are coalesced into one request. */
  private static final int GAP_BYTES = 32 << 10;

  private static final Comparator<Slice> IN_ORDER =
      Comparator.<Slice>comparingLong(slice -> slice.range().offset())
          .thenComparingLong(slice -> slice.range().end());

  /**
   * A byte range of a {@link FilePart} that has its own checksum. A part is always split into the
   * same slices, regardless of how requests are coalesced.
   *
   * @param part the part's index among the parts being fetched
   * @param number the slice's index within its part
   */
  record Slice(int part, int number, ByteRange range) {}

  /**
   * Splits a part of a data file into one or more byte ranges (slices) of at most {@link
   * #BYTES_MAX} bytes each.
   */
  static List<Slice> slices(int number, FilePart part) {
    List<Slice> slices = new ArrayList<>();
    for (ByteRange range : part.ranges()) {
      long offset = range.offset();
      do {
        long length = Math.min(BYTES_MAX, range.end() - offset);
        slices.add(new Slice(number, slices.size(), new ByteRange(offset, length)));
        offset += length;
      } while (offset < range.end());
    }
    return slices;
  }

  /**
   * Returns the range requests that fetch the given parts of one data file. Nearby byte ranges are
   * coalesced into one request.
   */
  static List<RangeRequest> of(List<FilePart> parts) {
    List<Slice> slices = new ArrayList<>();
    for (int number = 0; number < parts.size(); number++) {
      slices.addAll(slices(number, parts.get(number)));
    }
    slices.sort(IN_ORDER);
    List<RangeRequest> requests = new ArrayList<>();
    int first = 0;
    for (int next = 1; next <= slices.size(); next++) {
      if (next == slices.size()
          || !isNear(slices.get(first), slices.get(next - 1), slices.get(next))) {
        requests.add(of(slices, first, next));
        first = next;
      }
    }
    return requests;
  }

  /** Returns the CRC32C checksum of the bytes. */
  static int checksum(ByteBuffer bytes) {
    CRC32C sum = new CRC32C();
    sum.update(bytes);
    return (int) sum.getValue();
  }

  private static boolean isNear(Slice first, Slice last, Slice next) {
    return next.range().offset() - last.range().end() <= GAP_BYTES
        && next.range().end() - first.range().offset() <= BYTES_MAX;
  }

  private static RangeRequest of(List<Slice> slices, int from, int to) {
    long offset = slices.get(from).range().offset();
    long length = slices.get(to - 1).range().end() - offset;
    return new RangeRequest(new ByteRange(offset, length), List.copyOf(slices.subList(from, to)));
  }
}
