package dev.weir.engine.trino.access;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.json.JsonMappers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Converts grants to expiring tokens that only the gateways of a warehouse can read or create. The
 * keys are derived from the internal token, so every gateway accepts the tokens of every other
 * gateway, also during a rotation. Thread-safe.
 *
 * @param <T> the kind of grant; a token of one kind is invalid as any other kind
 */
final class GrantCipher<T> {
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final ComponentToken secret;
  private final String purpose;
  private final Class<T> type;
  private final InstantSource clock;

  private record Envelope(long expiresMillis, Object grant) {}

  /**
   * Creates the cipher.
   *
   * @param purpose must change when the grant's fields change, because gateways of two releases run
   *     side by side during an upgrade
   */
  GrantCipher(ComponentToken secret, String purpose, Class<T> type, InstantSource clock) {
    this.secret = secret;
    this.purpose = purpose;
    this.type = type;
    this.clock = clock;
  }

  /** Returns a URL-safe token that differs from all earlier tokens, even for an equal grant. */
  String encrypt(T grant, Instant expires) {
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(plain)) {
      out.write(JsonMappers.STRICT.writeValueAsBytes(new Envelope(expires.toEpochMilli(), grant)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    byte[] nonce = new byte[NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    try {
      byte[] sealed =
          cipher(Cipher.ENCRYPT_MODE, secret.deriveKeys(purpose).getFirst(), nonce)
              .doFinal(plain.toByteArray());
      byte[] token =
          ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array();
      return Base64.getUrlEncoder().withoutPadding().encodeToString(token);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available in this JVM", e);
    }
  }

  /** Returns the grant of a token, or nothing if the token is invalid or has expired. */
  Optional<T> decrypt(String token) {
    byte[] bytes;
    try {
      bytes = Base64.getUrlDecoder().decode(token);
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
    if (bytes.length < NONCE_BYTES + TAG_BYTES) {
      return Optional.empty();
    }
    return secret.deriveKeys(purpose).stream()
        .flatMap(key -> decrypt(key, bytes).stream())
        .findFirst()
        .flatMap(this::read);
  }

  private static Optional<byte[]> decrypt(byte[] key, byte[] token) {
    try {
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, key, token)
              .doFinal(token, NONCE_BYTES, token.length - NONCE_BYTES));
    } catch (AEADBadTagException otherKey) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available in this JVM", e);
    }
  }

  private Optional<T> read(byte[] plain) {
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(plain))) {
      JsonNode envelope = JsonMappers.STRICT.readTree(in);
      return envelope.path("expiresMillis").asLong() > clock.millis()
          ? Optional.of(JsonMappers.STRICT.treeToValue(envelope.path("grant"), type))
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Cipher cipher(int mode, byte[] key, byte[] nonce) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(key, "AES"),
        new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce, 0, NONCE_BYTES));
    return cipher;
  }
}
