package dev.weir.engine.acceleration.rollup;

import dev.weir.engine.acceleration.DerivedStore;
import dev.weir.sql.SqlText;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An immutable Parquet file of the rollup cache, deleted when its last reference is released.
 * Thread-safe.
 */
final class RollupFile {
  private static final Logger LOG = LoggerFactory.getLogger(RollupFile.class);

  private final Path path;
  private final long rows;
  private final long bytes;
  private final long checksum;
  private final DerivedStore store;
  private final AtomicInteger references = new AtomicInteger(1);

  /**
   * Adopts a written file. The caller holds the first reference.
   *
   * @param store counts the file's size until the file is deleted
   */
  RollupFile(Path path, long rows, DerivedStore store) throws IOException {
    this.path = path;
    this.rows = rows;
    this.bytes = Files.size(path);
    this.checksum = checksumOf(path);
    this.store = store;
    store.addBytes(bytes);
  }

  static long rowsOf(Collection<RollupFile> files) {
    return files.stream().mapToLong(file -> file.rows).sum();
  }

  /**
   * Verifies files and returns the FROM item that reads them. DuckDB would not notice a changed
   * value, and a checksum costs far less than decoding.
   *
   * @throws RollupException if a file is missing or damaged
   */
  static String scan(Collection<RollupFile> files) {
    List<String> paths = new ArrayList<>();
    for (RollupFile file : files) {
      if (!file.isIntact()) {
        throw new RollupException(Refusal.DAMAGED);
      }
      paths.add(file.path.toString());
    }
    return "read_parquet("
        + SqlText.strings(paths)
        + ", hive_partitioning = false, can_have_nan = true)";
  }

  long rows() {
    return rows;
  }

  long bytes() {
    return bytes;
  }

  boolean isIntact() {
    try {
      return checksumOf(path) == checksum;
    } catch (IOException e) {
      return false;
    }
  }

  private static long checksumOf(Path path) throws IOException {
    // Unlike a channel, this stream does not fail when a query's thread is interrupted.
    try (CheckedInputStream in =
        new CheckedInputStream(new FileInputStream(path.toFile()), new CRC32C())) {
      in.transferTo(OutputStream.nullOutputStream());
      return in.getChecksum().getValue();
    }
  }

  /** Adds a reference. Another reference must be held during the call. */
  void retain() {
    references.incrementAndGet();
  }

  void release() {
    if (references.decrementAndGet() == 0) {
      delete(path);
      store.addBytes(-bytes);
    }
  }

  static void delete(Path path) {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      LOG.warn("cannot delete a rollup file: file={} cause={}", path, e.toString());
    }
  }
}
