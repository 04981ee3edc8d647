package dev.weir.contracts.cache;

import dev.weir.contracts.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;

/**
 * The key of a {@link SharedCache} entry.
 *
 * @param digest the SHA-256 of everything that the value depends on, in hexadecimal
 */
public record CacheKey(Kind kind, String digest) {
  /** The kinds of cached values. */
  public enum Kind {
    RESULT(CacheBackend.AGE_MAX),
    THUMBNAIL(CacheBackend.AGE_MAX),
    EXPORT(Duration.ofDays(1)),
    /** Short-lived, because a reused report image shows the time of its first rendering. */
    REPORT(Duration.ofHours(1));

    private final Duration lifetime;

    Kind(Duration lifetime) {
      this.lifetime = lifetime;
    }

    public Duration lifetime() {
      return lifetime;
    }

    /** Returns the kind's name in keys and metrics. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Hashes the inputs of a value with length prefixes, so that their boundaries are unambiguous.
   */
  public static CacheKey of(Kind kind, String... inputs) {
    MessageDigest digest = Sha256.newDigest();
    for (String input : inputs) {
      byte[] bytes = input.getBytes(StandardCharsets.UTF_8);
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
      digest.update(bytes);
    }
    return new CacheKey(kind, HexFormat.of().formatHex(digest.digest()));
  }

  /** Returns the key under which a back end stores the entry. */
  public String path() {
    return kind.label() + "/" + digest;
  }
}
