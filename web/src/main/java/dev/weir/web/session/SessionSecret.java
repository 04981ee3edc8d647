package dev.weir.web.session;

import dev.weir.contracts.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The random secret in a session cookie. The database stores only a hash of the secret and the
 * user's API token, which is encrypted with AES-256-GCM under a key derived from the secret. Stored
 * session data therefore grants no access without the cookie. Immutable.
 */
final class SessionSecret {
  private static final int BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  /** The length of a nonce and a tag in Base64. */
  private static final int ENCODED_MIN = Math.ceilDiv((NONCE_BYTES + TAG_BITS / 8) * 4, 3);

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

  private final byte[] bytes;

  private SessionSecret(byte[] bytes) {
    this.bytes = bytes;
  }

  static SessionSecret random() {
    return new SessionSecret(randomBytes(BYTES));
  }

  /** Parses a cookie value, returning empty if it is malformed. */
  static Optional<SessionSecret> parse(String cookie) {
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(cookie);
      return bytes.length == BYTES ? Optional.of(new SessionSecret(bytes)) : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns the cookie value. */
  String text() {
    return ENCODER.encodeToString(bytes);
  }

  /** Returns the hash under which the session is stored. */
  String hash() {
    return HexFormat.of().formatHex(digest("id"));
  }

  /** Encrypts {@code token} with the key derived from this secret. */
  String seal(String token) {
    byte[] nonce = randomBytes(NONCE_BYTES);
    byte[] sealed = run(Cipher.ENCRYPT_MODE, nonce, token.getBytes(StandardCharsets.UTF_8));
    byte[] all = Arrays.copyOf(nonce, nonce.length + sealed.length);
    System.arraycopy(sealed, 0, all, nonce.length, sealed.length);
    return ENCODER.encodeToString(all);
  }

  /** Decrypts a token that was encrypted by {@link #seal}. */
  String open(String sealed) {
    byte[] all = Base64.getUrlDecoder().decode(sealed);
    byte[] nonce = Arrays.copyOf(all, NONCE_BYTES);
    byte[] rest = Arrays.copyOfRange(all, NONCE_BYTES, all.length);
    return new String(run(Cipher.DECRYPT_MODE, nonce, rest), StandardCharsets.UTF_8);
  }

  /** Like {@link #open}, for a client's value, which may be malformed or of another session. */
  Optional<String> tryOpen(String sealed) {
    try {
      return ENCODED_MIN <= sealed.length() ? Optional.of(open(sealed)) : Optional.empty();
    } catch (IllegalArgumentException | IllegalStateException e) {
      return Optional.empty();
    }
  }

  private byte[] run(int mode, byte[] nonce, byte[] input) {
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(
          mode, new SecretKeySpec(digest("key"), "AES"), new GCMParameterSpec(TAG_BITS, nonce));
      return cipher.doFinal(input);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("failed to encrypt or decrypt the session's token", e);
    }
  }

  /**
   * Derives a separate digest for each purpose, so that the stored hash reveals nothing about the
   * key.
   */
  private byte[] digest(String purpose) {
    MessageDigest digest = Sha256.newDigest();
    digest.update(("weir session " + purpose).getBytes(StandardCharsets.UTF_8));
    return digest.digest(bytes);
  }

  private static byte[] randomBytes(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
