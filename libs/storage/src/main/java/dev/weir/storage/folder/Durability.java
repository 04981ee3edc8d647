package dev.weir.storage.folder;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Makes file system changes durable across a power failure. */
final class Durability {
  private Durability() {}

  /** Flushes a file's content to disk. */
  static void syncFile(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Flushes a directory's entries to disk. */
  static void syncDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Durably creates a directory under {@code root}, including its parents. */
  static void createDirectories(Path root, Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Files.createDirectories(directory);
    for (Path level = directory.getParent();
        level != null && level.startsWith(root);
        level = level.getParent()) {
      syncDirectory(level);
    }
  }
}
