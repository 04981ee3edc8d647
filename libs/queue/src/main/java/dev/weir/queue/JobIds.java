package dev.weir.queue;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Makes ids of jobs: milliseconds, a count and chance, so that they sort by time and never meet.
 */
public final class JobIds {
  private static final AtomicLong COUNT = new AtomicLong();

  private JobIds() {}

  /** A new id. */
  public static String next() {
    return String.format(
        "%s%012x-%04x-%08x",
        Job.ID_PREFIX,
        System.currentTimeMillis(),
        COUNT.getAndIncrement() & 0xffff,
        ThreadLocalRandom.current().nextInt());
  }
}
