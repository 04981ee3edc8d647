package dev.weir.queue;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates job IDs from a timestamp, a counter and a random number, so that they are unique and
 * sort by time.
 */
public final class JobIds {
  private static final AtomicLong COUNT = new AtomicLong();

  private JobIds() {}

  public static String next() {
    return String.format(
        "%s%012x-%04x-%08x",
        Job.ID_PREFIX,
        System.currentTimeMillis(),
        COUNT.getAndIncrement() & 0xffff,
        ThreadLocalRandom.current().nextInt());
  }
}
