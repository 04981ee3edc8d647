package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Prepares scratch directories, whose contents are discarded at startup. */
public final class ScratchDirectory {
  private ScratchDirectory() {}

  /**
   * Creates the directory, or empties it if it exists.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static void open(Path directory) {
    try {
      wipe(directory);
    } catch (IOException e) {
      throw unusable(directory, e);
    }
  }

  /** Creates the error for a directory that is not writable. */
  public static WeirException unusable(Path directory, IOException cause) {
    return new WeirException(
        ErrorCode.DATA_FOLDER_UNUSABLE,
        "cannot write to the directory " + directory,
        "Check the directory's permissions and the free space on its disk.",
        cause);
  }

  private static void wipe(Path directory) throws IOException {
    FileTrees.deleteExcept(directory, Set.of(directory));
    Files.createDirectories(directory);
  }
}
