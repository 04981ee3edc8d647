package dev.weir.cli.resource;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;

/** Resolves {@code -f PATH} to resource files, and reads them. */
public final class YamlFiles {
  private YamlFiles() {}

  /**
   * Converts a path, falling back to the bundled examples so that they are found from any working
   * directory.
   */
  public static final class Converter implements ITypeConverter<Path> {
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
  public static List<Path> under(Path path) {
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

  /**
   * Reads a file in UTF-8 or, as Windows PowerShell writes it, in UTF-16 with a byte order mark.
   *
   * @throws WeirException BAD_REQUEST if the file has another encoding
   */
  static String read(Path file) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    char first = bytes.remaining() < 2 ? 0 : bytes.getChar(0);
    Charset charset = first == 0xFEFF || first == 0xFFFE ? UTF_16 : UTF_8;
    try {
      return charset.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          file + " is not valid " + charset + " at byte " + bytes.position() + ".",
          "Save the file as UTF-8.",
          e);
    }
  }

  private static boolean isResourceFile(Path file) {
    return Files.isRegularFile(file) && file.getFileName().toString().matches(".+\\.(ya?ml|json)");
  }
}
