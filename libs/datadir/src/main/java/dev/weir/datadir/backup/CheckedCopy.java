package dev.weir.datadir.backup;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.util.HexFormat;

/** Copies a stream while computing its SHA-256 hash. Stateless. */
final class CheckedCopy {
  private CheckedCopy() {}

  /**
   * The size and hash of the copied content.
   *
   * @param size the size in bytes
   * @param sha256 the hex-encoded hash
   */
  record Copied(long size, String sha256) {}

  static Copied copy(InputStream from, OutputStream to) throws IOException {
    DigestInputStream read = new DigestInputStream(from, Sha256.newDigest());
    long size = read.transferTo(to);
    return new Copied(size, HexFormat.of().formatHex(read.getMessageDigest().digest()));
  }

  /**
   * Copies a backed-up file and verifies its size and hash.
   *
   * @throws WeirException CORRUPT_DATA_FILE if they do not match the manifest
   */
  static void copy(InputStream from, OutputStream to, Backup.File expected) throws IOException {
    Copied copied = copy(from, to);
    if (copied.size() != expected.size() || !copied.sha256().equals(expected.sha256())) {
      throw new WeirException(
          ErrorCode.CORRUPT_DATA_FILE,
          "The backup is damaged: " + expected.path() + " does not match its checksum.",
          "List the damaged files with ./weir backup --check. Another backup may "
              + "contain an intact copy.");
    }
  }

  /** Returns the hex-encoded SHA-256 of the content. */
  static String sha256(byte[] content) {
    return HexFormat.of().formatHex(Sha256.newDigest().digest(content));
  }
}
