package dev.weir.meta.service;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.Retries;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.Versioned;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Thrown when a concurrent write changed a record between reading and replacing it. */
final class WriteConflictException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * The number of attempts can be high, because each failed attempt means that another write
   * succeeded, so the system as a whole makes progress.
   */
  private static final RetryPolicy<Object> CONFLICTS =
      Retries.on(WriteConflictException.class, 200);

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
    try {
      return Retries.get(CONFLICTS, attempt::get);
    } catch (WriteConflictException conflict) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          subject + " was changed concurrently in every attempt",
          "Try again.");
    }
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
