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
 * Copies of data files on a disk of this machine, each with some of the bytes where they are in the
 * original and holes elsewhere. Thread-safe.
 */
final class CacheFolder {
  private static final Logger LOG = LoggerFactory.getLogger(CacheFolder.class);
  private static final String ENDING = ".parquet";

  /** Changes with the format of the index; another one is deleted like all that is not known. */
  private static final String INDEX = "index-2-";

  private final Path folder;
  private final @Nullable HolePunch holes;

  /** Named after what the parts are that it tells of. */
  private final Path index;

  private CacheFolder(Path folder, @Nullable HolePunch holes) {
    this.folder = folder;
    this.holes = holes;
    this.index = folder.resolve(INDEX + (holes == null ? "files" : FileMaps.WHOLE_BYTES));
  }

  /**
   * Opens a folder, which is made where it is not there.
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

  /** Whether a part of a file can be deleted alone. */
  boolean hasHoles() {
    return holes != null;
  }

  /** The file of a copy, whether it is there or not. */
  Path file(Copy copy) {
    return copy.rowGroup() == Copy.ALL
        ? folder.resolve(hash(copy.location()) + ENDING)
        : folder.resolve(hash(copy.location()) + "-" + copy.rowGroup() + ENDING);
  }

  /** What the paths of all copies of a data file start with. */
  String start(String location) {
    return folder.resolve(hash(location)).toString();
  }

  /**
   * Writes bytes into a copy, which is made where it is not there.
   *
   * @param giveUp deletes about so many bytes of other copies; false: there are none to delete
   * @throws WeirException DISK_FULL, {@linkplain #isUnwritable which is known}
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
          "the node's cache of data files cannot be written: " + failure.getMessage(),
          "Give the disk of the cache more space, or the cache a smaller limit.",
          failure);
    }
  }

  /** Whether it says that a copy could not be written, and not that the cache is too small. */
  static boolean isUnwritable(WeirException failure) {
    Throwable cause = failure;
    while (cause instanceof WeirException) {
      cause = cause.getCause();
    }
    return failure.code() == ErrorCode.DISK_FULL && cause instanceof IOException;
  }

  /** Bytes of a copy; null when it does not have them. */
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

  /** Deletes some of a copy's bytes. */
  void delete(Copy copy, List<Range> ranges) {
    if (holes != null && !holes.run(file(copy), ranges)) {
      LOG.warn("file-cache.punch path=" + file(copy));
    }
  }

  /** Deletes a copy. */
  void delete(Copy copy) {
    try {
      Files.deleteIfExists(file(copy));
    } catch (IOException e) {
      // The limit is overstepped by this file until the next start, and queries go on.
      LOG.warn("file-cache.delete path=" + file(copy), e);
    }
  }

  /** Remembers what there is for {@link #restore}. */
  void save(Collection<CacheIndex.Entry> entries) {
    try {
      SavedIndex.write(index, entries);
    } catch (IOException e) {
      LOG.warn("file-cache.save the next start begins empty", e);
    }
  }

  /**
   * Hands on what was remembered last, and deletes all else.
   *
   * @param keeps told of a part with its checksums, says whether it stays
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
        LOG.warn("file-cache.restore the index is damaged", e);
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
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
