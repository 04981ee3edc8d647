package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.engine.load.upload.UploadDirectory;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** Restricts which local files a COPY statement may read. */
final class ImportDirectories {
  private static final String HINT = "Upload a local file instead: ./weir load TABLE FILE.";

  private ImportDirectories() {}

  /**
   * Resolves a path inside one of the import directories, for administrators only. Symbolic links
   * are resolved before the check, and the error does not reveal whether a forbidden file exists.
   */
  static Path require(List<Path> folders, String name, Caller caller) {
    if (name.startsWith(UploadDirectory.REFERENCE_PREFIX)) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "the upload " + name + " does not exist or belongs to another user",
          HINT);
    }
    if (!caller.admin()) {
      throw denied("only administrators can COPY from a file on the server");
    }
    try {
      Path file = Path.of(name).toRealPath();
      for (Path folder : folders) {
        if (file.startsWith(folder.toRealPath())) {
          return file;
        }
      }
    } catch (IOException | InvalidPathException unreadable) {
      throw denied("the file does not exist or is not in an import directory of the server");
    }
    throw denied("the file does not exist or is not in an import directory of the server");
  }

  private static WeirException denied(String message) {
    return new WeirException(ErrorCode.PERMISSION_DENIED, message, HINT);
  }
}
