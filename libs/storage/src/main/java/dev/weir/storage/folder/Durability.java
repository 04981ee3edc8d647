package dev.weir.storage.folder;

import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes file system changes durable across a power failure. */
final class Durability {
  private Durability() {}

  /** Durably creates a directory under {@code root}, including its parents. */
  static void createDirectories(Path root, Path directory) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Files.createDirectories(directory);
    for (Path level = directory.getParent();
        level != null && level.startsWith(root);
        level = level.getParent()) {
      FileTrees.sync(level);
    }
  }
}
