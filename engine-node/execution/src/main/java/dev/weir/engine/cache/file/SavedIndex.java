package dev.weir.engine.cache.file;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Persists the index of the data file cache across restarts. The saved index may be out of date, so
 * cached data is verified against the saved checksums before it is used.
 */
final class SavedIndex {
  private SavedIndex() {}

  /** Replaces the index file atomically. */
  static void write(Path file, Collection<CacheIndex.Entry> entries) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(next)))) {
      out.writeInt(entries.size());
      for (CacheIndex.Entry entry : entries) {
        out.writeUTF(entry.part().copy().location());
        out.writeInt(entry.part().copy().rowGroup());
        out.writeInt(entry.part().id());
        out.writeInt(entry.part().ranges().size());
        for (ByteRange range : entry.part().ranges()) {
          out.writeLong(range.offset());
          out.writeLong(range.length());
        }
        out.writeInt(entry.checksums().length);
        for (int sum : entry.checksums()) {
          out.writeInt(sum);
        }
      }
    }
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Reads the index file and passes each cached part of a data file, with its checksums, to {@code
   * parts}.
   */
  static void read(Path file, BiConsumer<FilePart, int[]> parts) throws IOException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      for (int left = in.readInt(); left > 0; left--) {
        LocalCopy copy = new LocalCopy(in.readUTF(), in.readInt());
        int id = in.readInt();
        List<ByteRange> ranges = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
          ranges.add(new ByteRange(in.readLong(), in.readLong()));
        }
        FilePart part = new FilePart(copy, id, List.copyOf(ranges));
        int[] checksums = new int[countOf(part, in.readInt())];
        for (int i = 0; i < checksums.length; i++) {
          checksums[i] = in.readInt();
        }
        parts.accept(part, checksums);
      }
    }
  }

  /** Validates the checksum count, so that a corrupt file cannot cause a huge allocation. */
  private static int countOf(FilePart part, int count) throws IOException {
    if (count != RangeRequest.slices(0, part).size()) {
      throw new EOFException("the saved cache index is corrupt: the number of checksums is wrong");
    }
    return count;
  }
}
