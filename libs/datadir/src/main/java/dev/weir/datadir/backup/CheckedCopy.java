package dev.weir.datadir.backup;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Copies bytes and tells their hash. Stateless. */
final class CheckedCopy {
  private CheckedCopy() {}

  /**
   * What was copied.
   *
   * @param size bytes
   * @param sha256 hexadecimal
   */
  record Copied(long size, String sha256) {}

  static Copied copy(InputStream from, OutputStream to) throws IOException {
    DigestInputStream read = new DigestInputStream(from, sha256());
    long size = read.transferTo(to);
    return new Copied(size, HexFormat.of().formatHex(read.getMessageDigest().digest()));
  }

  /**
   * As {@link #copy}, of a file of a backup.
   *
   * @throws WeirException CORRUPT_DATA_FILE when these are not the bytes that were backed up
   */
  static void copy(InputStream from, OutputStream to, Backup.File expected) throws IOException {
    Copied copied = copy(from, to);
    if (copied.size() != expected.size() || !copied.sha256().equals(expected.sha256())) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "The backup is damaged: " + expected.path() + " is not as it was written.",
          "./weir backup --check lists what is damaged. Another backup may have the file whole.");
    }
  }

  /** The hash of a small text. */
  static String sha256(byte[] content) {
    return HexFormat.of().formatHex(sha256().digest(content));
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every JDK has it
    }
  }
}
