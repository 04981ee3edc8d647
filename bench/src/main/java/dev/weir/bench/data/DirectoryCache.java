package dev.weir.bench.data;

import dev.weir.contracts.files.FileTrees;
import dev.weir.contracts.hash.Sha256;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.List;

/**
 * Caches directories that are expensive to generate, keyed by a hash of their inputs. Directories
 * appear atomically; if two runs generate the same directory concurrently, one copy is discarded.
 *
 * @param root the cache directory, created on demand
 */
public record DirectoryCache(Path root) {
  private static final int COPY_SECONDS_MAX = 600;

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
    void generate(Path folder) throws IOException, SQLException;
  }

  /**
   * Returns the cached directory for {@code recipe}, generating it if absent.
   *
   * @param name human-readable prefix of the directory name
   * @param recipe all inputs that determine the content
   */
  public Path directory(String name, String recipe, Generator generator) throws IOException {
    Path folder = root.resolve(name + "-" + Sha256.hex(recipe, 6));
    if (Files.isDirectory(folder)) {
      return folder;
    }
    Files.createDirectories(root);
    Path work = Files.createTempDirectory(root, "." + name);
    try {
      generator.generate(work);
      publish(work, folder);
    } catch (SQLException failure) {
      throw new IOException("cannot generate " + name + ": " + failure.getMessage(), failure);
    } finally {
      FileTrees.delete(work);
    }
    return folder;
  }

  /** Replaces {@code target} with a copy of a directory, retaining links and permissions. */
  public static Path copy(Path source, Path target) throws IOException {
    FileTrees.delete(target);
    ExternalCommand.run(
        source, COPY_SECONDS_MAX, List.of("cp", "-a", source.toString(), target.toString()));
    return target;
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
}
