package dev.weir.cli;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;

/** Resolves {@code -f PATH} to resource files. */
final class YamlFiles {
  private YamlFiles() {}

  /**
   * Converts a path, falling back to the bundled examples so that they are found from any working
   * directory.
   */
  static final class Converter implements ITypeConverter<Path> {
    @Override
    public Path convert(String typed) {
      Path path = Path.of(typed);
      Path shipped = Path.of(System.getProperty("weir.root", "")).resolve(path).normalize();
      boolean isExample = path.normalize().startsWith("examples");
      return isExample && !Files.exists(path) && Files.exists(shipped) ? shipped : path;
    }
  }

  /**
   * Returns the file itself, or all YAML and JSON files directly in the directory, sorted by name.
   */
  static List<Path> under(Path path) {
    try {
      if (Files.isRegularFile(path)) {
        return List.of(path);
      }
      if (Files.isDirectory(path)) {
        try (Stream<Path> entries = Files.list(path)) {
          List<Path> files = entries.filter(YamlFiles::isResourceFile).sorted().toList();
          if (!files.isEmpty()) {
            return files;
          }
        }
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "The directory " + path + " contains no .yaml, .yml or .json file.",
            "Specify a YAML or JSON file, or the directory that contains the file. "
                + "Subdirectories are not searched.");
      }
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "No such file or directory: " + path + ".",
          "Check the path after -f.");
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "Cannot read " + path + ": " + e.getMessage(), null, e);
    }
  }

  private static boolean isResourceFile(Path file) {
    return Files.isRegularFile(file) && file.getFileName().toString().matches(".+\\.(ya?ml|json)");
  }
}
