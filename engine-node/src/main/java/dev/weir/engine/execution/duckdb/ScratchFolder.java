package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Prepares scratch directories, whose contents are discarded at startup. */
public final class ScratchFolder {
  private ScratchFolder() {}

  /**
   * Creates the directory, or empties it if it exists.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static void open(Path folder) {
    try {
      wipe(folder);
    } catch (IOException e) {
      throw unusable(folder, e);
    }
  }

  /** Creates the error for a directory that is not writable. */
  public static WeirException unusable(Path folder, IOException cause) {
    return new WeirException(
        ErrorCode.DATA_FOLDER_UNUSABLE,
        "cannot write to the directory " + folder,
        "Check the directory's permissions and the free space on its disk.",
        cause);
  }

  private static void wipe(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          if (!file.equals(folder)) {
            Files.delete(file);
          }
        }
      }
    }
    Files.createDirectories(folder);
  }
}
