package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.Versioned;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Thrown when a concurrent write changed a record between reading and replacing it. */
final class WriteConflictException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * Maximum number of attempts. It can be high, because each failed attempt means that another
   * write succeeded, so the system as a whole makes progress.
   */
  private static final int ATTEMPTS_MAX = 200;

  WriteConflictException() {
    super(null, null, false, false);
  }

  /**
   * Retries a read-modify-write until it succeeds without a conflict.
   *
   * @param subject names the record in the error message
   * @throws WeirException COMMIT_CONFLICT if all attempts conflict
   */
  static <T> T retry(String subject, Supplier<T> attempt) {
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      try {
        return attempt.get();
      } catch (WriteConflictException expected) {
        // A concurrent write changed the record. The next attempt reads it again.
      }
    }
    throw new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        subject + " was changed concurrently in every attempt",
        "Try again.");
  }

  /**
   * Makes the write fail if the key has changed since it was read. {@code read} is null if the key
   * was absent.
   */
  static ConditionalWrite requireUnchanged(
      ConditionalWrite write, byte[] key, @Nullable Versioned<byte[]> read) {
    return read == null
        ? write.requireAbsent(key, WriteConflictException::new)
        : write.requireUnchanged(key, read.changedAt(), WriteConflictException::new);
  }
}
