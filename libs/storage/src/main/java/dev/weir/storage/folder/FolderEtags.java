package dev.weir.storage.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Computes ETags for files from their inode, size and modification time.
 *
 * <p>File system clocks have only millisecond granularity and inodes are reused, so two consecutive
 * writes of a key could get the same ETag. Each write therefore gets a modification time, in
 * microseconds, that is unique within this JVM. Writes of one key by two processes cannot collide
 * either, because they hold a lock and each takes longer than a microsecond. Thread-safe.
 */
final class FolderEtags {
  private static final AtomicLong LAST_MICROS = new AtomicLong();

  /** Sets a unique modification time on a file before it is published. */
  void stamp(Path file) throws IOException {
    long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    long micros = LAST_MICROS.updateAndGet(last -> Math.max(last + 1, now));
    Files.setLastModifiedTime(file, FileTime.from(micros, TimeUnit.MICROSECONDS));
  }

  String of(BasicFileAttributes attributes) {
    long micros = attributes.lastModifiedTime().to(TimeUnit.MICROSECONDS);
    int inode = Objects.hashCode(attributes.fileKey());
    return Long.toHexString(micros)
        + "-"
        + Long.toHexString(attributes.size())
        + "-"
        + Integer.toHexString(inode);
  }
}
