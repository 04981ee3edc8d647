package dev.weir.engine.write.staging;

import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The directory where this process writes files before they become part of a table. Each process
 * has its own directory and holds a file lock in it, so that a later process can distinguish
 * abandoned directories from live ones. Thread-safe.
 */
public final class StagingArea implements AutoCloseable {
  private static final String OWNER_LOCK = "owner.lock";
  private static final String PREFIX = "writer-";

  private final Path folder;
  private final FileChannel channel;
  private final FileLock lock;

  private StagingArea(Path folder, FileChannel channel, FileLock lock) {
    this.folder = folder;
    this.channel = channel;
    this.lock = lock;
  }

  public static StagingArea open(Path root) throws IOException {
    Path folder = root.resolve(PREFIX + UUID.randomUUID());
    Files.createDirectories(folder);
    FileChannel channel =
        FileChannel.open(
            folder.resolve(OWNER_LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    return new StagingArea(folder, channel, channel.lock());
  }

  /** Creates the directory for one statement. Closing the result deletes it. */
  public StagedWork begin(String queryId) throws IOException {
    Path work = folder.resolve(queryId + "-" + UUID.randomUUID());
    Files.createDirectories(work);
    return new StagedWork(work);
  }

  /** Returns the directories in {@code root} whose processes have exited. */
  public static List<Path> abandoned(Path root) throws IOException {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    return FileTrees.list(root).stream()
        .filter(folder -> folder.getFileName().toString().startsWith(PREFIX))
        .filter(StagingArea::isAbandoned)
        .toList();
  }

  private static boolean isAbandoned(Path folder) {
    Path owner = folder.resolve(OWNER_LOCK);
    if (!Files.exists(owner)) {
      return false;
    }
    try (FileChannel channel = FileChannel.open(owner, StandardOpenOption.WRITE);
        FileLock free = channel.tryLock()) {
      return free != null;
    } catch (IOException | OverlappingFileLockException held) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    boolean undecided;
    try (Stream<Path> works = Files.list(folder)) {
      undecided = works.anyMatch(work -> Files.exists(work.resolve(StagedWork.UNDECIDED)));
    }
    lock.release();
    channel.close();
    if (!undecided) {
      FileTrees.delete(folder);
    }
  }
}
