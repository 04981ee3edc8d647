package dev.weir.bench.data;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.stream.Stream;

/**
 * Caches directories that are expensive to generate, keyed by a hash of their inputs. Directories
 * appear atomically; if two runs generate the same directory concurrently, one copy is discarded.
 *
 * @param root the cache directory, created on demand
 */
public record DirectoryCache(Path root) {
  /** Returns the user's cache: {@code $XDG_CACHE_HOME/weir}, or else {@code ~/.cache/weir}. */
  public static DirectoryCache ofUser() {
    String xdg = System.getenv("XDG_CACHE_HOME");
    Path base =
        xdg == null || xdg.isBlank()
            ? Path.of(System.getProperty("user.home"), ".cache")
            : Path.of(xdg);
    return new DirectoryCache(base.resolve("weir"));
  }

  /** Fills an empty directory. */
  public interface Generator {
    void generate(Path folder) throws IOException;
  }

  /**
   * Returns the cached directory for {@code recipe}, generating it if absent.
   *
   * @param name human-readable prefix of the directory name
   * @param recipe all inputs that determine the content
   */
  public Path directory(String name, String recipe, Generator generator) throws IOException {
    Path folder = root.resolve(name + "-" + hash(recipe));
    if (Files.isDirectory(folder)) {
      return folder;
    }
    Files.createDirectories(root);
    Path work = Files.createTempDirectory(root, "." + name);
    try {
      generator.generate(work);
      publish(work, folder);
    } finally {
      deleteTree(work);
    }
    return folder;
  }

  /** Deletes a directory recursively if it exists. */
  public static void deleteTree(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    }
  }

  private static void publish(Path work, Path folder) throws IOException {
    try {
      Files.move(work, folder, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException failure) {
      throw failure;
    } catch (IOException conflict) {
      if (!Files.isDirectory(folder)) {
        throw conflict;
      }
    }
  }

  private static String hash(String recipe) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(recipe.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest, 0, 6);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
