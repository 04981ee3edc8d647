package dev.weir.meta.stream;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.Versioned;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Repeats a read and a conditional write until no concurrent write comes between them. */
final class OptimisticWrites {
  private static final int ATTEMPTS_MAX = 50;
  private static final int PAUSE_MILLIS_MAX = 20;

  private OptimisticWrites() {}

  /** Requires that a key is as {@link StoredValues#read} returned it. */
  static ConditionalWrite requireAsRead(ConditionalWrite write, byte[] key, Versioned<?> read) {
    return read.changedAt() == StoredValues.ABSENT
        ? write.requireAbsent(key, LostRaceException::new)
        : write.requireUnchanged(key, read.changedAt(), LostRaceException::new);
  }

  /**
   * Runs an attempt, and again whenever a condition of {@link #requireAsRead} fails.
   *
   * @throws WeirException UNAVAILABLE if every attempt loses
   */
  static <T> T retry(Supplier<T> attempt) {
    for (int attempts = 1; attempts <= ATTEMPTS_MAX; attempts++) {
      try {
        return attempt.get();
      } catch (LostRaceException lost) {
        int millis = ThreadLocalRandom.current().nextInt(Math.min(attempts, PAUSE_MILLIS_MAX));
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
      }
    }
    throw new WeirException(
        ErrorCode.UNAVAILABLE,
        "the change conflicted with " + ATTEMPTS_MAX + " concurrent changes in a row",
        "Try again shortly.");
  }

  private static final class LostRaceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LostRaceException() {
      super(null, null, false, false);
    }
  }
}
