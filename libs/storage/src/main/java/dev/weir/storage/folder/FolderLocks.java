package dev.weir.storage.folder;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Per-key mutual exclusion for a local store, across threads, store instances and processes. Keys
 * share {@value #STRIPES} lock files, which are never deleted: deleting one while another process
 * waits on it would let both proceed. The operating system releases the locks of a process that
 * dies. Thread-safe.
 */
final class FolderLocks {
  static final int STRIPES = 64;

  /**
   * One in-process lock for each lock file, shared by the whole JVM. Operating system file locks
   * belong to the process, so they alone would not keep two store instances in one JVM apart.
   */
  private static final Map<Path, ReentrantLock> JVM_LOCKS = new ConcurrentHashMap<>();

  private final Path folder;

  FolderLocks(Path folder) {
    this.folder = folder;
  }

  /** An action that runs under a lock. */
  interface Action<T> {
    T run() throws IOException;
  }

  /** Runs {@code action} while holding the lock for the key. */
  <T> T withLock(String key, Action<T> action) throws IOException {
    Path file = folder.resolve("stripe-" + Math.floorMod(key.hashCode(), STRIPES));
    ReentrantLock jvmLock = JVM_LOCKS.computeIfAbsent(file, ignored -> new ReentrantLock());
    jvmLock.lock();
    try {
      Files.createDirectories(folder);
      try (FileChannel channel =
              FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
          FileLock held = channel.lock()) {
        if (!held.isValid()) {
          throw new IOException("the lock on " + file + " was lost");
        }
        return action.run();
      }
    } finally {
      jvmLock.unlock();
    }
  }
}
