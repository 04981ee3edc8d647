package dev.weir.engine.cache.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.execution.duckdb.ScratchFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The local directory of the file cache. Each copy of a data file is a sparse file: cached ranges
 * are at their original offsets, with holes elsewhere. Thread-safe.
 */
final class CacheFolder {
  private static final Logger LOG = LoggerFactory.getLogger(CacheFolder.class);
  private static final String ENDING = ".parquet";

  /**
   * Includes the version of the index format. An index of another version is deleted like any
   * unknown file.
   */
  private static final String INDEX = "index-2-";

  private final Path folder;
  private final @Nullable HolePunch holes;

  /**
   * The saved index. Its name includes the caching granularity, so an index saved with another
   * granularity is ignored.
   */
  private final Path index;

  private CacheFolder(Path folder, @Nullable HolePunch holes) {
    this.folder = folder;
    this.holes = holes;
    this.index = folder.resolve(INDEX + (holes == null ? "files" : FileMaps.WHOLE_BYTES));
  }

  /**
   * Opens the directory, creating it if necessary.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  static CacheFolder open(Path folder) {
    try {
      return new CacheFolder(folder, HolePunch.find(Files.createDirectories(folder)));
    } catch (IOException e) {
      throw ScratchFolder.unusable(folder, e);
    }
  }

  /** Returns whether the file system can free a byte range without deleting the whole file. */
  boolean hasHoles() {
    return holes != null;
  }

  /** Returns the path of a copy, which may not exist. */
  Path file(Copy copy) {
    return copy.rowGroup() == Copy.ALL
        ? folder.resolve(hash(copy.location()) + ENDING)
        : folder.resolve(hash(copy.location()) + "-" + copy.rowGroup() + ENDING);
  }

  /** Returns the path prefix shared by all copies of a data file. */
  String start(String location) {
    return folder.resolve(hash(location)).toString();
  }

  /**
   * Writes bytes to a copy, creating the file if necessary.
   *
   * @param giveUp evicts about the given number of bytes of other copies; returns false if nothing
   *     can be evicted
   * @throws WeirException DISK_FULL, recognized by {@link #isUnwritable}
   */
  void write(Copy copy, long offset, ByteBuffer bytes, LongPredicate giveUp) {
    try (FileChannel channel =
        FileChannel.open(file(copy), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      long at = offset;
      while (bytes.hasRemaining()) {
        try {
          at += channel.write(bytes, at);
        } catch (ClosedChannelException stopping) {
          throw stopping;
        } catch (IOException full) {
          if (!giveUp.test(bytes.remaining())) {
            throw full;
          }
        }
      }
    } catch (IOException failure) {
      throw new WeirException(
          ErrorCode.DISK_FULL,
          "cannot write to the node's data file cache: " + failure.getMessage(),
          "Add space to the cache disk, or lower the cache size limit.",
          failure);
    }
  }

  /** Returns whether the failure is a disk write error, as opposed to a cache that is too small. */
  static boolean isUnwritable(WeirException failure) {
    Throwable cause = failure;
    while (cause instanceof WeirException) {
      cause = cause.getCause();
    }
    return failure.code() == ErrorCode.DISK_FULL && cause instanceof IOException;
  }

  /** Reads a range of a copy. Returns null if the file is missing, too short or unreadable. */
  byte @Nullable [] read(Copy copy, Range range) {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(range.length()));
    try (FileChannel channel = FileChannel.open(file(copy), StandardOpenOption.READ)) {
      while (bytes.hasRemaining()) {
        if (channel.read(bytes, range.offset() + bytes.position()) < 0) {
          return null;
        }
      }
      return bytes.array();
    } catch (NoSuchFileException none) {
      return null;
    } catch (IOException failure) {
      LOG.warn("file-cache.read path=" + file(copy), failure);
      return null;
    }
  }

  /** Frees the given ranges of a copy by punching holes. */
  void delete(Copy copy, List<Range> ranges) {
    if (holes != null && !holes.run(file(copy), ranges)) {
      LOG.warn("file-cache.punch path=" + file(copy));
    }
  }

  void delete(Copy copy) {
    try {
      Files.deleteIfExists(file(copy));
    } catch (IOException e) {
      // The cache exceeds its limit by this file until the next start; queries are not affected.
      LOG.warn("file-cache.delete path=" + file(copy), e);
    }
  }

  /** Saves the index entries for {@link #restore}. */
  void save(Collection<CacheIndex.Entry> entries) {
    try {
      SavedIndex.write(index, entries);
    } catch (IOException e) {
      LOG.warn("file-cache.save failed; the cache may be empty after a restart", e);
    }
  }

  /**
   * Restores the parts listed in the saved index and deletes all other cached data.
   *
   * @param keeps receives each part with its checksums and returns whether to retain it
   */
  void restore(BiPredicate<FilePart, int[]> keeps) {
    Map<Path, List<Range>> kept = new HashMap<>();
    if (Files.exists(index)) {
      try {
        SavedIndex.read(
            index,
            (part, sums) -> {
              Path file = file(part.copy());
              if (Files.exists(file) && keeps.test(part, sums)) {
                kept.computeIfAbsent(file, unseen -> new ArrayList<>()).addAll(part.ranges());
              }
            });
      } catch (IOException | RuntimeException e) {
        LOG.warn("file-cache.restore the index is corrupt", e);
      }
    }
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (kept.containsKey(file)) {
          deleteBetween(file, kept.get(file));
        } else if (!file.equals(index)) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      LOG.warn("file-cache.restore path=" + folder, e);
    }
  }

  private void deleteBetween(Path file, List<Range> kept) throws IOException {
    List<Range> others = new ArrayList<>();
    long from = 0;
    for (Range range : kept.stream().sorted(Comparator.comparingLong(Range::offset)).toList()) {
      others.add(new Range(from, Math.max(0, range.offset() - from)));
      from = Math.max(from, range.end());
    }
    others.add(new Range(from, Math.max(0, Files.size(file) - from)));
    if (holes != null) {
      boolean ignored = holes.run(file, others);
    }
  }

  private static String hash(String location) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(location.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest, 0, 16);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }
}
