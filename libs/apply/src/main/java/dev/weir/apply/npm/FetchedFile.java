package dev.weir.apply.npm;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.hash.Sha256;
import dev.weir.crds.table.TableLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A local file that is ready to be loaded.
 *
 * @param path the local path
 * @param temporary whether {@link #close} deletes the file
 */
public record FetchedFile(Path path, boolean temporary) implements AutoCloseable {

  /**
   * Verifies the file against the Table's load spec.
   *
   * @throws WeirException BAD_INPUT_FILE if the file does not exist or its checksum differs
   */
  public void check(TableLoad load) {
    if (!Files.isRegularFile(path)) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "The file " + path + " does not exist.",
          "Check the file path in spec.load of the Table resource.");
    }
    if (load.sha256() != null && !sha256(path).equals(load.sha256())) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "The file "
              + path
              + " does not match the checksum in the Table: its SHA-256 is "
              + sha256(path)
              + ".",
          "Download the file again, or correct sha256 in spec.load of the Table resource.");
    }
  }

  private static String sha256(Path file) {
    try {
      return Sha256.hex(file);
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "The file " + file + " cannot be read: " + e.getMessage(),
          null,
          e);
    }
  }

  @Override
  public void close() {
    if (temporary) {
      UncheckedIo.run(() -> Files.deleteIfExists(path));
    }
  }
}
