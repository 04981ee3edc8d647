package dev.weir.engine.execution.duckdb;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * A temporary file with a bitmap that is read in pages. Unlike a Roaring bitmap, a page needs no
 * search to test a bit. Only nonzero words are stored, each after its index in the page. Immutable
 * once written.
 */
public final class BitmapFile {
  /** Shifts a position to the number of its page. */
  static final int PAGE_SHIFT = 18;

  static final int PAGE_WORDS = (1 << PAGE_SHIFT) / Long.SIZE;

  private record Extent(long offset, int length, long checksum) {}

  private final Path path;
  private final Map<Long, Extent> pages = new LinkedHashMap<>();
  private long bytes;
  private long count;

  private BitmapFile(Path path) {
    this.path = path;
  }

  /**
   * Writes a bitmap. Leaves no file behind on failure.
   *
   * @param positions supplies the set bits in ascending order
   */
  public static BitmapFile write(Path path, Consumer<LongConsumer> positions) throws IOException {
    BitmapFile file = new BitmapFile(path);
    try (OutputStream out = Files.newOutputStream(path)) {
      PageWriter writer = file.new PageWriter(out);
      positions.accept(writer::set);
      writer.flush();
    } catch (UncheckedIOException e) {
      Files.deleteIfExists(path);
      throw e.getCause();
    }
    return file;
  }

  /** Returns the index of a position's word in its page. */
  static int wordOf(long position) {
    return (int) (position >>> 6) & (PAGE_WORDS - 1);
  }

  Path path() {
    return path;
  }

  long bytes() {
    return bytes;
  }

  /** Returns the number of set bits. */
  long count() {
    return count;
  }

  /** Returns the numbers of the pages that have a set bit, in ascending order. */
  Set<Long> pageNumbers() {
    return pages.keySet();
  }

  /** Reads one of {@link #pageNumbers}. */
  long[] read(long number) throws IOException {
    Extent extent = pages.get(number);
    byte[] stored = new byte[extent.length()];
    // A FileChannel would fail on the interrupted thread of a cancelled statement.
    try (RandomAccessFile in = new RandomAccessFile(path.toFile(), "r")) {
      in.seek(extent.offset());
      in.readFully(stored);
    }
    if (checksum(stored, stored.length) != extent.checksum()) {
      throw new IOException("wrong checksum in " + path);
    }
    long[] words = new long[PAGE_WORDS];
    for (ByteBuffer in = ByteBuffer.wrap(stored); in.hasRemaining(); ) {
      int index = in.getShort();
      words[index] = in.getLong();
    }
    return words;
  }

  private static long checksum(byte[] stored, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(stored, 0, length);
    return checksum.getValue();
  }

  private final class PageWriter {
    private final OutputStream out;
    private final long[] words = new long[PAGE_WORDS];
    private final byte[] stored = new byte[PAGE_WORDS * (Short.BYTES + Long.BYTES)];
    private long number;

    PageWriter(OutputStream out) {
      this.out = out;
    }

    void set(long position) {
      if (position >>> PAGE_SHIFT != number) {
        flush();
        number = position >>> PAGE_SHIFT;
      }
      words[wordOf(position)] |= 1L << position;
    }

    void flush() {
      ByteBuffer page = ByteBuffer.wrap(stored);
      for (int i = 0; i < words.length; i++) {
        if (words[i] != 0) {
          page.putShort((short) i).putLong(words[i]);
          count += Long.bitCount(words[i]);
          words[i] = 0;
        }
      }
      int length = page.position();
      if (length > 0) {
        try {
          out.write(stored, 0, length);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        pages.put(number, new Extent(bytes, length, checksum(stored, length)));
        bytes += length;
      }
    }
  }
}
