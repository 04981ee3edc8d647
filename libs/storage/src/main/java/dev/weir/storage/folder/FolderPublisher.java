package dev.weir.storage.folder;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.files.FileTrees;
import dev.weir.contracts.task.Retries;
import dev.weir.storage.DiskFullException;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.PreconditionFailedException;
import dev.weir.storage.PutCondition;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** Atomically publishes complete files as objects of a local store. Thread-safe. */
final class FolderPublisher {
  /**
   * Maximum number of attempts to move a file into place. An attempt fails if a concurrent delete
   * has just removed the empty parent directory.
   */
  private static final int PUBLISH_ATTEMPTS_MAX = 100;

  /**
   * With less free space than this, a failed write is treated as a full disk, regardless of its
   * message.
   */
  private static final long FREE_BYTES_MIN = 64 * 1024;

  private final FolderLayout layout;
  private final FolderLocks locks;
  private final FolderEtags etags = new FolderEtags();

  FolderPublisher(FolderLayout layout, FolderLocks locks) {
    this.layout = layout;
    this.locks = locks;
  }

  /** Publishes {@code source}, a complete file on the same disk, as the object {@code key}. */
  ObjectInfo publish(String key, Path source, PutCondition condition) throws IOException {
    Path target = layout.fileOf(key);
    etags.stamp(source);
    FileTrees.sync(source);
    ObjectInfo info =
        locks.withLock(
            key,
            () -> {
              requireCondition(key, target, condition);
              rename(key, source, target);
              return infoOf(key, target).orElseThrow(() -> new NoSuchFileException(key));
            });
    syncParent(target);
    return info;
  }

  /**
   * Returns a {@link DiskFullException} if the failure was caused by a full disk, otherwise {@code
   * failure}.
   */
  IOException translate(String key, long bytes, IOException failure) {
    if (failure instanceof DiskFullException || failure instanceof PreconditionFailedException) {
      return failure;
    }
    try {
      long free = Files.getFileStore(layout.root()).getUsableSpace();
      if (free < Math.max(bytes, FREE_BYTES_MIN) || OperatingSystemErrors.isNoSpace(failure)) {
        return new DiskFullException("no space left on the disk for object " + key, failure);
      }
    } catch (IOException unknown) {
      failure.addSuppressed(unknown);
    }
    return failure;
  }

  private void requireCondition(String key, Path target, PutCondition condition)
      throws IOException {
    Optional<ObjectInfo> present =
        condition.kind() == PutCondition.Kind.NONE ? Optional.empty() : infoOf(key, target);
    boolean holds =
        switch (condition.kind()) {
          case NONE -> true;
          case IF_ABSENT -> present.isEmpty();
          case IF_MATCH -> present.isPresent() && present.get().etag().equals(condition.etag());
        };
    if (!holds) {
      throw new PreconditionFailedException(key, condition);
    }
  }

  private void rename(String key, Path source, Path target) throws IOException {
    RetryPolicy<Object> removedParent =
        Retries.when(NoSuchFileException.class, e -> Files.exists(source))
            .withMaxAttempts(PUBLISH_ATTEMPTS_MAX)
            .build();
    Retries.run(removedParent, () -> renameOnce(key, source, target));
  }

  private void renameOnce(String key, Path source, Path target) throws IOException {
    Durability.createDirectories(layout.root(), target.getParent());
    if (Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileSystemException(
          target.toString(), null, "key " + key + " is the parent directory of other objects");
    }
    Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
  }

  private void syncParent(Path target) throws IOException {
    try {
      FileTrees.sync(target.getParent());
    } catch (NoSuchFileException removed) {
      // The object and its directory were deleted concurrently, so there is nothing to sync.
      return;
    }
  }

  /** Returns the metadata of the object in {@code file}; empty if it does not exist. */
  Optional<ObjectInfo> infoOf(String key, Path file) throws IOException {
    return layout
        .attributesOf(file)
        .map(
            attributes ->
                new ObjectInfo(
                    key,
                    attributes.size(),
                    etags.of(attributes),
                    attributes.lastModifiedTime().toMillis()));
  }
}
