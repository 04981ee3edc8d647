package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.Versioned;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A concurrent write changed a record between reading and replacing it. */
final class Overtaken extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Each failed attempt means that another write succeeded. */
  private static final int ATTEMPTS_MAX = 200;

  Overtaken() {
    super(null, null, false, false);
  }

  /**
   * Repeats a read-modify-write until it is not overtaken.
   *
   * @param subject names the record in the error
   * @throws WeirException COMMIT_CONFLICT
   */
  static <T> T retry(String subject, Supplier<T> attempt) {
    for (int i = 0; i < ATTEMPTS_MAX; i++) {
      try {
        return attempt.get();
      } catch (Overtaken expected) {
        // Read the record again.
      }
    }
    throw new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        subject + " was changed concurrently in every attempt",
        "Try again.");
  }

  /** Makes the write fail unless the key is still as it was read; null: absent. */
  static ConditionalWrite unlessUnchanged(
      ConditionalWrite write, byte[] key, @Nullable Versioned<byte[]> read) {
    return read == null
        ? write.requireAbsent(key, Overtaken::new)
        : write.requireUnchanged(key, read.changedAt(), Overtaken::new);
  }
}
