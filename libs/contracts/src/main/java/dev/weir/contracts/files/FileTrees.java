package dev.weir.contracts.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists, deletes and syncs directories. Symbolic links are deleted, not followed. */
public final class FileTrees {
  private FileTrees() {}

  /** Returns the entries of a directory, in no particular order. */
  public static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }

  /** Deletes a directory with its contents, if it exists. */
  public static void delete(Path root) throws IOException {
    deleteExcept(root, Set.of());
  }

  /**
   * Like {@link #delete}. {@code retained} must include the parents of its paths, up to the root.
   */
  public static void deleteExcept(Path root, Set<Path> retained) throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
        if (!retained.contains(path)) {
          Files.deleteIfExists(path);
        }
      }
    }
  }

  /** Flushes the content of a file, or the entries of a directory, to disk. */
  public static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
