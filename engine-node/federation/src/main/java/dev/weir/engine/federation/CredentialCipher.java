package dev.weir.engine.federation;

import dev.weir.contracts.config.CredentialKeyFile;
import dev.weir.contracts.config.CredentialKeys;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.engine.federation.lake.ConnectionCredentials;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the credentials that are stored with a connection, with AES-256-GCM. The ciphertext is
 * bound to the connection's {@linkplain ConnectionSettings#destination destination}, so changing
 * the stored settings cannot send the password to another server. Thread-safe.
 */
public final class CredentialCipher {
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final char SEPARATOR = 0;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final CredentialKeyFile keys;

  /** The user name and password of an external database. */
  public record Credentials(String username, String password) {
    /** Omits both values, because records may be logged. */
    @Override
    public String toString() {
      return "Credentials[…]";
    }
  }

  CredentialCipher(Path secrets) {
    this.keys = new CredentialKeyFile(secrets);
  }

  /**
   * Returns the settings with the encrypted credentials.
   *
   * @throws WeirException BAD_REQUEST for a NUL character; UNAVAILABLE if this node has no key
   */
  public ConnectionSettings seal(ConnectionSettings settings, Credentials credentials) {
    if ((credentials.username() + credentials.password()).indexOf(SEPARATOR) >= 0) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the user name or password contains the character U+0000",
          "Remove that character.");
    }
    return encrypt(settings, credentials.username() + SEPARATOR + credentials.password());
  }

  /** Returns the settings of an Iceberg or Bucket connection with the encrypted credentials. */
  public ConnectionSettings seal(ConnectionSettings settings, ConnectionCredentials credentials) {
    return seal(settings, credentials, null);
  }

  /**
   * Replaces credentials. The form cannot enter a CA, so that of the same destination is kept
   * unless the credentials have another or an empty one.
   */
  public ConnectionSettings seal(
      ConnectionSettings settings,
      ConnectionCredentials credentials,
      @Nullable ConnectionSettings previous) {
    Map<String, String> values = new HashMap<>(credentials.values());
    if (previous != null
        && previous.credentials() != null
        && previous.destination().equals(settings.destination())) {
      // Entering credentials again must also work after the key was lost.
      findPlaintext(previous)
          .flatMap(
              json -> ConnectionCredentials.parse(settings.name(), json).find(CredentialKeys.CA))
          .ifPresent(ca -> values.putIfAbsent(CredentialKeys.CA, ca));
    }
    values.remove(CredentialKeys.CA, "");
    return encrypt(settings, InternalJson.write(JsonMappers.STRICT, values));
  }

  private ConnectionSettings encrypt(ConnectionSettings settings, String text) {
    byte[] nonce = new byte[NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    byte[] plain = text.getBytes(StandardCharsets.UTF_8);
    try {
      byte[] sealed =
          cipher(Cipher.ENCRYPT_MODE, keys.loadOrCreate(), nonce, settings).doFinal(plain);
      byte[] stored =
          ByteBuffer.allocate(NONCE_BYTES + sealed.length).put(nonce).put(sealed).array();
      return settings.withCredentials(Base64.getEncoder().encodeToString(stored));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available in this JVM", e);
    }
  }

  /**
   * Decrypts the credentials of a connection that has them.
   *
   * @throws WeirException UNAVAILABLE if no key of this node fits
   */
  Credentials open(ConnectionSettings settings) {
    String text = plaintext(settings);
    int separator = text.indexOf(SEPARATOR);
    return new Credentials(text.substring(0, separator), text.substring(separator + 1));
  }

  /** Like {@link #open}, for an Iceberg or Bucket connection. */
  ConnectionCredentials openKeys(ConnectionSettings settings) {
    return ConnectionCredentials.parse(settings.name(), plaintext(settings));
  }

  private Optional<String> findPlaintext(ConnectionSettings settings) {
    byte[] stored = Base64.getDecoder().decode(Objects.requireNonNull(settings.credentials()));
    return keys.list().stream().flatMap(key -> decrypt(key, stored, settings).stream()).findFirst();
  }

  private String plaintext(ConnectionSettings settings) {
    return findPlaintext(settings)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAVAILABLE,
                    "the credentials of the connection "
                        + settings.name()
                        + " cannot be decrypted with this warehouse's key",
                    "Enter the credentials again under Administration > Connections,"
                        + " or restore the key "
                        + CredentialKeyFile.NAME
                        + " of the warehouse that stored them."));
  }

  private static Optional<String> decrypt(String key, byte[] stored, ConnectionSettings settings) {
    try {
      byte[] plain =
          cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(stored, NONCE_BYTES), settings)
              .doFinal(stored, NONCE_BYTES, stored.length - NONCE_BYTES);
      return Optional.of(new String(plain, StandardCharsets.UTF_8));
    } catch (AEADBadTagException otherKey) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-GCM is not available in this JVM", e);
    }
  }

  private static Cipher cipher(int mode, String key, byte[] nonce, ConnectionSettings settings)
      throws GeneralSecurityException {
    // The key file holds 256 random bits as text, so a plain hash suffices to derive the AES key.
    byte[] derived = Sha256.of(key);
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, new SecretKeySpec(derived, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(settings.destination().getBytes(StandardCharsets.UTF_8));
    return cipher;
  }
}
