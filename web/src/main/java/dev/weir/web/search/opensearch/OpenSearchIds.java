package dev.weir.web.search.opensearch;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Derives OpenSearch IDs and index names, which have character and length restrictions. Pure
 * functions.
 */
final class OpenSearchIds {
  private static final int HEX_LENGTH = 32;

  private OpenSearchIds() {}

  /** Returns a truncated SHA-256 hash of the text in hexadecimal. */
  static String of(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest).substring(0, HEX_LENGTH);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JDK", e);
    }
  }
}
