package dev.weir.meta.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
