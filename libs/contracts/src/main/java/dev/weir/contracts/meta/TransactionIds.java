package dev.weir.contracts.meta;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The IDs of SQL transactions. Each is a UUID of version 7 (RFC 9562), so every component that
 * receives an ID also knows when its transaction began. Stateless.
 */
public final class TransactionIds {
  private static final int TIME_SHIFT = 16;
  private static final long VERSION_7 = 0x7000;
  private static final long RANDOM_BITS = 0xFFF;
  private static final Pattern TIMED =
      Pattern.compile(
          "0\\p{XDigit}{7}-\\p{XDigit}{4}-7\\p{XDigit}{3}-\\p{XDigit}{4}-\\p{XDigit}{12}");

  private TransactionIds() {}

  public static String create(long epochMillis) {
    UUID random = UUID.randomUUID();
    long high =
        (epochMillis << TIME_SHIFT) | VERSION_7 | (random.getMostSignificantBits() & RANDOM_BITS);
    return new UUID(high, random.getLeastSignificantBits()).toString();
  }

  /** Returns when a transaction began; empty for an ID from an earlier release. */
  public static Optional<Instant> findStart(String id) {
    return TIMED.matcher(id).matches()
        ? Optional.of(
            Instant.ofEpochMilli(UUID.fromString(id).getMostSignificantBits() >>> TIME_SHIFT))
        : Optional.empty();
  }
}
