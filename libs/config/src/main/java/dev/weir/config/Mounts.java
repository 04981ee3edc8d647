package dev.weir.config;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Secrets and ConfigMaps that are mounted into a pod, at the paths defined in {@link
 * PodEnvironment}. File contents are not cached.
 */
public final class Mounts {
  private final Path root;

  Mounts(Path root) {
    this.root = root;
  }

  /** Returns the location of a mounted directory. */
  public Path folder(String path) {
    return root.resolve(path.substring(1));
  }

  /** Returns the location of a mounted file, or null if it does not exist. */
  @Nullable Path find(String folder, String name) {
    Path file = folder(folder).resolve(name);
    return Files.exists(file) ? file : null;
  }

  /**
   * Returns the content of a mounted file without surrounding whitespace, or an empty string if it
   * does not exist.
   */
  public String read(String folder, String name) {
    Path file = find(folder, name);
    try {
      return file == null ? "" : Files.readString(file).strip();
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          file + " cannot be read: " + e.getMessage(),
          "Give the pod's user permission to read the mounted file.",
          e);
    }
  }
}
