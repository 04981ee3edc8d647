package dev.weir.meta.access;

import dev.weir.contracts.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Generates and hashes bearer tokens. A token has 256 random bits and cannot be guessed, so a fast
 * hash suffices for storing it.
 */
public final class Tokens {
  /** Prefix of all generated tokens, so that secret scanners can recognize a leaked token. */
  public static final String PREFIX = "weir_";

  private static final int SECRET_BYTES = 32;
  private static final int ID_BYTES = 8;
  private static final SecureRandom RANDOM = new SecureRandom();

  private Tokens() {}

  /** Generates a token. */
  public static String create() {
    return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(random(SECRET_BYTES));
  }

  /** Generates a random token ID, which reveals nothing about the token. */
  public static String createId() {
    return HexFormat.of().formatHex(random(ID_BYTES));
  }

  /** Returns the hash that is stored in place of a token. */
  public static byte[] hash(String token) {
    return sha256(token.getBytes(StandardCharsets.UTF_8));
  }

  static byte[] sha256(byte[] bytes) {
    return Sha256.newDigest().digest(bytes);
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
