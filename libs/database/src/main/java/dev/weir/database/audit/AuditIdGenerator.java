package dev.weir.database.audit;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates IDs for audit entries. IDs from one process sort in creation order, even within a
 * millisecond; a random suffix keeps IDs from different processes distinct. Thread-safe.
 */
public final class AuditIdGenerator {
  /** Number of ID bits for the sequence number, which allows 65,536 entries per millisecond. */
  private static final int SEQUENCE_BITS = 16;

  private final AtomicLong last = new AtomicLong();

  /** Returns a new ID for an entry with the given timestamp. */
  public String next(long epochMillis) {
    long own = last.updateAndGet(before -> Math.max(before + 1, epochMillis << SEQUENCE_BITS));
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(own) + hex.toHexDigits(ThreadLocalRandom.current().nextInt());
  }
}
