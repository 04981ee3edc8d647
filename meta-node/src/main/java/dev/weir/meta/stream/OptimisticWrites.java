package dev.weir.meta.stream;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.Versioned;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/** Repeats a read and a conditional write until no concurrent write comes between them. */
final class OptimisticWrites {
  private static final int ATTEMPTS_MAX = 50;
  private static final int PAUSE_MILLIS_MAX = 20;
  private static final RetryPolicy<Object> LOST_RACES =
      RetryPolicy.builder()
          .handle(LostRaceException.class)
          .withMaxAttempts(ATTEMPTS_MAX)
          .withDelayFn(execution -> pause(execution.getAttemptCount()))
          .build();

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
    try {
      return Retries.get(LOST_RACES, attempt::get);
    } catch (LostRaceException lost) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the change conflicted with " + ATTEMPTS_MAX + " concurrent changes in a row",
          "Try again shortly.");
    }
  }

  private static Duration pause(int attempts) {
    return Duration.ofMillis(
        ThreadLocalRandom.current().nextInt(Math.min(attempts, PAUSE_MILLIS_MAX)));
  }

  private static final class LostRaceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LostRaceException() {
      super(null, null, false, false);
    }
  }
}
