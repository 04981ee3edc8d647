package dev.weir.datadir;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * An exclusive lock on a data directory. The operating system releases it when the process exits,
 * even after a crash.
 */
public final class DataDirectoryLock implements AutoCloseable {
  private final FileChannel channel;

  private DataDirectoryLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Acquires the lock.
   *
   * @throws WeirException DATA_FOLDER_IN_USE, naming the process that holds it
   */
  public static DataDirectoryLock acquire(DataDirectory folder) {
    FileChannel channel = null;
    try {
      channel =
          FileChannel.open(folder.lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      FileLock lock = tryLock(channel);
      if (lock == null) {
        channel.close();
        throw inUse(folder);
      }
      return new DataDirectoryLock(channel);
    } catch (IOException e) {
      closeQuietly(channel);
      throw new WeirException(
          ErrorCode.DATA_FOLDER_UNUSABLE,
          "The data directory " + folder.root() + " cannot be locked: " + e.getMessage(),
          "Check that the data directory is writable and that its file system supports locks.",
          e);
    }
  }

  /**
   * Returns whether a process holds the lock. Must not be polled: the check briefly acquires the
   * lock if it is free, which could make a starting server fail. Intended for commands that are
   * about to stop the server.
   */
  public static boolean isHeld(DataDirectory folder) throws IOException {
    if (!Files.exists(folder.lockFile())) {
      return false;
    }
    try (FileChannel channel = FileChannel.open(folder.lockFile(), StandardOpenOption.WRITE)) {
      return tryLock(channel) == null;
    }
  }

  private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException heldByThisProcess) {
      return null;
    }
  }

  private static WeirException inUse(DataDirectory folder) {
    String holder =
        ProcessRecord.read(folder)
            .map(process -> "process %d, at %s".formatted(process.pid(), process.url()))
            .orElse("another process that is starting or stopping");
    return new WeirException(
        ErrorCode.DATA_FOLDER_IN_USE,
        "The data directory " + folder.root() + " is in use by " + holder + ".",
        "Use the running Weir server (./weir status), stop it (./weir down), or specify another "
            + "directory with --data.");
  }

  private static void closeQuietly(@Nullable FileChannel channel) {
    if (channel != null) {
      try {
        channel.close();
      } catch (IOException expected) {
        // Safe to ignore: nothing was written to the channel.
      }
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
