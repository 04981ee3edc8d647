package dev.weir.engine.gateway.tracking;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates query IDs from a millisecond timestamp, a counter and a random number, so that they
 * sort by time and do not collide.
 */
public final class QueryIds {
  private static final int TIMESTAMP_DIGITS = 12;
  private static final AtomicLong COUNT = new AtomicLong();

  private QueryIds() {}

  public static String next() {
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(System.currentTimeMillis(), TIMESTAMP_DIGITS)
        + '-'
        + hex.toHexDigits((short) COUNT.getAndIncrement())
        + '-'
        + hex.toHexDigits(ThreadLocalRandom.current().nextInt());
  }
}
