package dev.weir.engine.execution.duckdb;

import java.io.File;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The disk of a cache, which others write to as well: the cache leaves some of it free, shrinks
 * when they fill it, and grows again. Kubernetes evicts pods of a machine with less than 15 % of
 * its disk free (imagefs.available in its page "Node-pressure Eviction").
 *
 * @param bytesFree of the disk, now
 * @param bytesLeft free by the cache; 0: it takes what there is
 */
public record SharedDisk(LongSupplier bytesFree, long bytesLeft) {
  /** This part of its limit a cache has on a full disk, too; queries could not run without. */
  private static final int LEAST_PART = 20;

  /**
   * The disk that a folder is on.
   *
   * @param folder which is there
   * @param freeShare of the disk that the cache leaves free
   */
  public static SharedDisk of(Path folder, double freeShare) {
    File disk = folder.toFile();
    return new SharedDisk(disk::getUsableSpace, (long) (freeShare * disk.getTotalSpace()));
  }

  /**
   * How many bytes a cache may have now. Asks the disk.
   *
   * @param bytes that it has
   * @param bytesMax that it may have on an empty disk
   */
  public long limit(long bytes, long bytesMax) {
    return bytesLeft == 0
        ? bytesMax
        : Math.clamp(bytes + bytesFree.getAsLong() - bytesLeft, bytesMax / LEAST_PART, bytesMax);
  }
}
