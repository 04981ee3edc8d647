package dev.weir.engine.execution.duckdb;

import java.io.File;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * A disk that a cache shares with other writers. The cache leaves part of the disk free, shrinks
 * when others fill it, and grows again later. Free space matters because Kubernetes evicts pods
 * from a node with less than 15% of its disk free (see imagefs.available in "Node-pressure
 * Eviction" in the Kubernetes documentation).
 *
 * @param bytesFree supplies the disk's current free space
 * @param reservedBytes space that the cache must leave free; 0 for none
 */
public record SharedDisk(LongSupplier bytesFree, long reservedBytes) {
  /**
   * A cache's minimum size is its maximum size divided by this number. The minimum applies even on
   * a full disk, because queries cannot run without the cache.
   */
  private static final int MIN_SIZE_DIVISOR = 20;

  /**
   * Returns the disk that holds a directory.
   *
   * @param directory an existing directory
   * @param freeShare fraction of the disk that the cache must leave free
   */
  public static SharedDisk of(Path directory, double freeShare) {
    File disk = directory.toFile();
    return new SharedDisk(disk::getUsableSpace, (long) (freeShare * disk.getTotalSpace()));
  }

  /**
   * Returns the cache's current size limit. Queries the file system.
   *
   * @param bytes the cache's current size
   * @param bytesMax the cache's size limit on an empty disk
   */
  public long limit(long bytes, long bytesMax) {
    return reservedBytes == 0
        ? bytesMax
        : Math.clamp(
            bytes + bytesFree.getAsLong() - reservedBytes, bytesMax / MIN_SIZE_DIVISOR, bytesMax);
  }
}
