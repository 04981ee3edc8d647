package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Folders whose content no start expects to find. */
public final class ScratchFolder {
  private ScratchFolder() {}

  /**
   * Makes the folder, or deletes everything in it.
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

  /** The failure for a folder that cannot be written. */
  public static WeirException unusable(Path folder, IOException cause) {
    return new WeirException(
        ErrorCode.DATA_FOLDER_UNUSABLE,
        "cannot write " + folder,
        "Check its rights and the space on its disk.",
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
