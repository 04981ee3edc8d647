package dev.weir.engine.cache.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.engine.execution.duckdb.ScratchDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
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
final class CacheDirectory {
  private static final Logger LOG = LoggerFactory.getLogger(CacheDirectory.class);
  private static final String EXTENSION = ".parquet";

  /**
   * File name prefix of the saved cache index. The number is the version of the index format; an
   * index file of another version is deleted at startup.
   */
  private static final String INDEX = "index-2-";

  private final Path directory;
  private final @Nullable HolePunch holes;

  /**
   * The file that stores the cache index across restarts. Its name records whether whole files or
   * single columns are cached, so an index saved with another setting is ignored.
   */
  private final Path index;

  private CacheDirectory(Path directory, @Nullable HolePunch holes) {
    this.directory = directory;
    this.holes = holes;
    this.index = directory.resolve(INDEX + (holes == null ? "files" : FileLayoutCache.WHOLE_BYTES));
  }

  /**
   * Opens the directory, creating it if necessary.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  static CacheDirectory open(Path directory) {
    try {
      return new CacheDirectory(directory, HolePunch.find(Files.createDirectories(directory)));
    } catch (IOException e) {
      throw ScratchDirectory.unusable(directory, e);
    }
  }

  /** Returns whether the file system can free a byte range without deleting the whole file. */
  boolean supportsHolePunching() {
    return holes != null;
  }

  /** Returns the path of a data file's cached copy. The file may not exist. */
  Path file(LocalCopy copy) {
    return copy.rowGroup() == LocalCopy.ALL
        ? directory.resolve(hash(copy.location()) + EXTENSION)
        : directory.resolve(hash(copy.location()) + "-" + copy.rowGroup() + EXTENSION);
  }

  /** Returns the path of a file in the scan window. Such files are deleted at startup. */
  Path sectionFile(String name) {
    return directory.resolve("window-" + name + EXTENSION);
  }

  /** Returns the path prefix shared by all cached copies of the data file at {@code location}. */
  String pathPrefix(String location) {
    return directory.resolve(hash(location)).toString();
  }

  /**
   * Writes bytes to the cached copy of a data file, creating the file if necessary.
   *
   * @param evict called when the disk is full, to evict about the given number of bytes from the
   *     cache; returns false if nothing can be evicted
   * @throws WeirException DISK_FULL, recognized by {@link #isUnwritable}
   */
  void write(LocalCopy copy, long offset, ByteBuffer bytes, LongPredicate evict) {
    write(file(copy), offset, bytes, evict);
  }

  /** Writes bytes to a file of this directory, like the method for cached copies. */
  void write(Path file, long offset, ByteBuffer bytes, LongPredicate evict) {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      long at = offset;
      while (bytes.hasRemaining()) {
        try {
          at += channel.write(bytes, at);
        } catch (ClosedChannelException stopping) {
          throw stopping;
        } catch (IOException full) {
          if (!evict.test(bytes.remaining())) {
            throw full;
          }
        }
      }
    } catch (IOException failure) {
      throw new WeirException(
          ErrorCode.DISK_FULL,
          "cannot write to the node's data file cache: " + failure.getMessage(),
          "Add space to the node's cache disk, or lower the data file cache's size limit.",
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

  /**
   * Reads a byte range from the cached copy of a data file. Returns null if the file is missing,
   * too short or unreadable.
   */
  byte @Nullable [] read(LocalCopy copy, ByteRange range) {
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
      LOG.warn("cannot read a cached data file: path=" + file(copy), failure);
      return null;
    }
  }

  /**
   * Frees the disk space of the given byte ranges by punching holes in the cached copy of a data
   * file.
   */
  void delete(LocalCopy copy, List<ByteRange> ranges) {
    if (holes != null && !holes.punch(file(copy), ranges)) {
      LOG.warn(
          "cannot free the disk space of evicted columns in a cached data file: path="
              + file(copy));
    }
  }

  void delete(LocalCopy copy) {
    delete(file(copy));
  }

  void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // The undeleted file takes up space beyond the cache's size limit until the next restart.
      // Queries are not affected.
      LOG.warn("cannot delete a cached data file: path=" + file, e);
    }
  }

  /** Saves the index entries for {@link #restore}. */
  void save(Collection<CacheIndex.Entry> entries) {
    try {
      SavedIndex.write(index, entries);
    } catch (IOException e) {
      LOG.warn(
          "cannot save the index of the data file cache; the cache may be empty after a "
              + "restart",
          e);
    }
  }

  /**
   * Restores the cached columns that the saved index lists, and deletes all other cached data.
   *
   * @param accept receives each cached part of a file with its checksums and returns whether to
   *     retain it
   */
  void restore(BiPredicate<FilePart, int[]> accept) {
    Map<Path, List<ByteRange>> retained = new HashMap<>();
    if (Files.exists(index)) {
      try {
        SavedIndex.read(
            index,
            (part, sums) -> {
              Path file = file(part.copy());
              if (Files.exists(file) && accept.test(part, sums)) {
                retained.computeIfAbsent(file, unseen -> new ArrayList<>()).addAll(part.ranges());
              }
            });
      } catch (IOException | RuntimeException e) {
        LOG.warn("cannot restore the data file cache completely: its saved index is corrupt", e);
      }
    }
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (retained.containsKey(file)) {
          deleteBetween(file, retained.get(file));
        } else if (!file.equals(index)) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      LOG.warn(
          "cannot clean up the directory of the data file cache at startup: path=" + directory, e);
    }
  }

  private void deleteBetween(Path file, List<ByteRange> retained) throws IOException {
    List<ByteRange> others = new ArrayList<>();
    long from = 0;
    for (ByteRange range :
        retained.stream().sorted(Comparator.comparingLong(ByteRange::offset)).toList()) {
      others.add(new ByteRange(from, Math.max(0, range.offset() - from)));
      from = Math.max(from, range.end());
    }
    others.add(new ByteRange(from, Math.max(0, Files.size(file) - from)));
    if (holes != null) {
      boolean ignored = holes.punch(file, others);
    }
  }

  /** Returns a file name for the text. */
  static String hash(String location) {
    return Sha256.hex(location, 16);
  }
}
