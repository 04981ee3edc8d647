package dev.weir.storage.folder;

import dev.weir.storage.ObjectKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * The directory layout of a local store. Each object is the file at its key's path. {@code
 * .weir-store/tmp} holds objects being written, on the same disk so that a rename publishes them,
 * and {@code .weir-store/locks} holds lock files. Immutable.
 *
 * @param root the real path of the store's directory
 */
record FolderLayout(Path root) {

  Path temporaryFolder() {
    return root.resolve(ObjectKeys.RESERVED_SEGMENT).resolve("tmp");
  }

  Path lockFolder() {
    return root.resolve(ObjectKeys.RESERVED_SEGMENT).resolve("locks");
  }

  /**
   * Returns the path for a key; the file may not exist.
   *
   * @throws IllegalArgumentException if the key is invalid
   * @throws IOException if the path goes through a symbolic link
   */
  Path fileOf(String key) throws IOException {
    Path file = resolve(key);
    requireNoLink(key, file.getParent());
    return file;
  }

  /** Returns the file's attributes; empty if it does not exist or is not a regular file. */
  Optional<BasicFileAttributes> attributesOf(Path file) throws IOException {
    try {
      BasicFileAttributes attributes =
          Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      return attributes.isRegularFile() ? Optional.of(attributes) : Optional.empty();
    } catch (NoSuchFileException | NotDirectoryException expected) {
      return Optional.empty();
    } catch (IOException failure) {
      // Treat the object as missing if its parent path is not a directory. Java has no specific
      // exception for that error (ENOTDIR) here.
      if (!Files.isDirectory(file.getParent())) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  private Path resolve(String key) {
    try {
      return root.resolve(ObjectKeys.require(key));
    } catch (InvalidPathException unmappable) {
      throw new IllegalArgumentException(
          "object key '"
              + key
              + "' cannot be a file name in the encoding "
              + System.getProperty("sun.jnu.encoding")
              + "; start with LC_ALL=C.UTF-8",
          unmappable);
    }
  }

  /**
   * Rejects symbolic links under the store's root, which could redirect I/O outside the root or
   * give an object two keys. A link created between this check and the access is not detected; the
   * directory is assumed to be modified only by Weir.
   */
  private void requireNoLink(String key, Path folder) throws IOException {
    Path existing = folder;
    while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
      existing = existing.getParent();
    }
    if (!existing.equals(root) && !isReal(existing)) {
      throw new IOException("object " + key + " is behind a symbolic link under " + root);
    }
  }

  private static boolean isReal(Path existing) throws IOException {
    try {
      return existing.toRealPath().equals(existing);
    } catch (NoSuchFileException removed) {
      return true; // the directory was removed concurrently, so it is not a link
    }
  }
}
