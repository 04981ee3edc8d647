package dev.weir.engine.load;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FilePattern;
import dev.weir.contracts.files.LocalFiles;
import dev.weir.contracts.files.SkippedFiles;
import dev.weir.engine.load.upload.UploadDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Restricts which local files a COPY statement may read. */
final class ImportDirectories {
  private static final String HINT = "Upload a local file instead: ./weir load TABLE FILE.";

  private ImportDirectories() {}

  /**
   * Returns the paths that a directory or glob selects, or else the name itself. Each path must
   * still be passed to {@link #require}, because it may be a link that leaves the directories.
   */
  static List<String> expand(List<Path> folders, String name, Caller caller, SkippedFiles skipped) {
    if (name.startsWith(UploadDirectory.REFERENCE_PREFIX) || !caller.admin()) {
      return List.of(name);
    }
    try {
      Optional<FilePattern> pattern = LocalFiles.patternOf(name);
      if (pattern.isEmpty()) {
        return List.of(name);
      }
      Path unused = require(folders, pattern.get().base(), caller);
      return LocalFiles.select(name, pattern.get(), skipped).stream().map(Path::toString).toList();
    } catch (InvalidPathException malformed) {
      throw outside(name);
    }
  }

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
        if (Files.isDirectory(folder) && file.startsWith(folder.toRealPath())) {
          return file;
        }
      }
    } catch (IOException | InvalidPathException unreadable) {
      throw outside(name);
    }
    throw outside(name);
  }

  private static WeirException outside(String name) {
    return new WeirException(
        ErrorCode.PERMISSION_DENIED,
        "the file " + name + " does not exist or is not in an import directory of the server",
        HINT
            + " In standalone mode, WEIR_IMPORT_DIRECTORIES lists the directories that COPY reads.");
  }

  private static WeirException denied(String message) {
    return new WeirException(ErrorCode.PERMISSION_DENIED, message, HINT);
  }
}
