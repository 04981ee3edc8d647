package dev.weir.storage;

import java.time.Duration;

/**
 * Shortens how long the calling thread's requests wait for an unreachable object store. Intended
 * for callers that have a short deadline or can proceed without the result. The limit is a scoped
 * value because it cannot be passed as a parameter through Iceberg's {@code FileIO}.
 */
public final class OutageWait {
  private static final ScopedValue<Duration> LIMIT = ScopedValue.newInstance();

  private OutageWait() {}

  /** Runs {@code work}, limiting the wait of each of its requests to {@code limit}. */
  public static <T, X extends Throwable> T atMost(Duration limit, ScopedValue.CallableOp<T, X> work)
      throws X {
    return ScopedValue.where(LIMIT, limit).call(work);
  }

  /** Returns the calling thread's wait limit, given the store's configured wait. */
  public static Duration limit(Duration configured) {
    Duration scoped = LIMIT.orElse(configured);
    return scoped.compareTo(configured) < 0 ? scoped : configured;
  }
}
