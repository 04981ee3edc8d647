package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.engine.write.table.SqlFailures;
import java.io.IOException;
import java.nio.file.Path;

/** Verifies the SHA-256 checksum of an input file. */
final class FileDigest {
  private FileDigest() {}

  /**
   * Reads the file and checks its digest.
   *
   * @param sha256 the expected digest in hexadecimal
   * @throws WeirException BAD_INPUT_FILE if the digest differs
   */
  static void require(Path file, String fileName, String sha256) {
    String found = sha256(file);
    if (!found.equalsIgnoreCase(sha256)) {
      throw new WeirException(
          ErrorCode.BAD_INPUT_FILE,
          "the file " + fileName + " does not match the expected checksum: its SHA-256 is " + found,
          "Load the intended file, or correct the checksum in the sha256 option.");
    }
  }

  private static String sha256(Path file) {
    try {
      return Sha256.hex(file);
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    }
  }
}
