package dev.weir.engine.load;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.write.table.SqlFailures;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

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
    try (InputStream in = Files.newInputStream(file)) {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      new DigestInputStream(in, digest).transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(digest.digest());
    } catch (IOException failure) {
      throw SqlFailures.of(failure);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }
}
