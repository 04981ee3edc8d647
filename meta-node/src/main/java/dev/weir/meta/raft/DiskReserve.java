package dev.weir.meta.raft;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reserves free disk space for in-flight writes. When only the reserve is left, new writes are
 * rejected before they reach the log, because a full disk would stop the node until it is
 * restarted. Thread-safe.
 */
final class DiskReserve {
  // Cached, because looking up the file store reads the mount table, whereas querying it is one
  // system call.
  private final FileStore disk;
  private final long bytes;

  /**
   * Creates the reserve.
   *
   * @param folder an existing directory on the disk to monitor
   * @param bytes free space that writes must leave; 0 disables the check
   */
  DiskReserve(Path folder, long bytes) throws IOException {
    this.disk = Files.getFileStore(folder);
    this.bytes = bytes;
  }

  /**
   * Returns whether another write may be logged. Returns true if the free space cannot be
   * determined.
   */
  boolean hasSpace() {
    try {
      return bytes == 0 || disk.getUsableSpace() >= bytes;
    } catch (IOException unknown) {
      return true;
    }
  }

  /** Returns the error for a write that was rejected for lack of space and had no effect. */
  static WeirException exhausted() {
    return new WeirException(
        ErrorCode.DISK_FULL,
        "the catalog's disk is full, so the change was rejected",
        "Nothing was changed. Free up space on the meta node's disk and try again.");
  }
}
