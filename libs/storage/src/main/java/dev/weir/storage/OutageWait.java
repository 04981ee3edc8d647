package dev.weir.storage;

import java.time.Duration;

/**
 * Shortens the time for which requests of the calling thread wait for an unreachable object store.
 * Meant for callers that have a shorter deadline of their own or can do without the result. It is
 * scoped rather than passed because Iceberg's {@code FileIO} lies between them and the store.
 */
public final class OutageWait {
  private static final ScopedValue<Duration> LIMIT = ScopedValue.newInstance();

  private OutageWait() {}

  /** Runs {@code work}; each of its requests waits for at most {@code limit}. */
  public static <T, X extends Throwable> T atMost(Duration limit, ScopedValue.CallableOp<T, X> work)
      throws X {
    return ScopedValue.where(LIMIT, limit).call(work);
  }

  /** The wait of the calling thread, given the store's configured wait. */
  public static Duration limit(Duration configured) {
    Duration scoped = LIMIT.orElse(configured);
    return scoped.compareTo(configured) < 0 ? scoped : configured;
  }
}
