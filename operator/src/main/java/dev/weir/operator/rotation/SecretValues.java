package dev.weir.operator.rotation;

import dev.weir.contracts.hash.Sha256;
import io.fabric8.kubernetes.api.model.Secret;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/** Generates and hashes the values in generated Secrets. */
public final class SecretValues {
  /**
   * The annotation that tells a rotation from a replacement, which restarts pods. It holds the
   * fingerprint from before all rotations and the hash of the data that a rotation wrote last.
   */
  static final String LINEAGE = "weir.dev/rotation-lineage";

  private static final int RANDOM_BYTES = 32;
  private static final int FINGERPRINT_BYTES = 8;
  private static final SecureRandom RANDOM = new SecureRandom();

  private SecretValues() {}

  /**
   * Returns 256 random bits. They do not start with a dash, which Redis would parse as an option.
   */
  public static String random() {
    byte[] bytes = new byte[RANDOM_BYTES];
    String text;
    do {
      RANDOM.nextBytes(bytes);
      text = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    } while (text.startsWith("-"));
    return text;
  }

  /**
   * Returns a value that changes when a Secret is replaced or edited, but not when it is rotated.
   */
  public static String fingerprint(Secret secret) {
    String actual = hash(secret, secret.getData());
    String lineage = secret.getMetadata().getAnnotations().getOrDefault(LINEAGE, "");
    return lineage.endsWith("/" + actual) ? lineage.substring(0, lineage.indexOf('/')) : actual;
  }

  /** Returns the value of {@link #LINEAGE} for a rotation that writes {@code data}. */
  static String lineage(Secret secret, Map<String, String> data) {
    return fingerprint(secret) + "/" + hash(secret, data);
  }

  /**
   * Salts the hash with the UID, so that only readers of the Secret can test a guess against it.
   */
  private static String hash(Secret secret, Map<String, String> data) {
    return hash(secret.getMetadata().getUid() + new TreeMap<>(data));
  }

  /** Returns a short hash in hexadecimal. */
  public static String hash(String text) {
    return Sha256.hex(text, FINGERPRINT_BYTES);
  }
}
