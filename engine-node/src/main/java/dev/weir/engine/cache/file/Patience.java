package dev.weir.engine.cache.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for files until the deadline of those who need them. Stateless. */
final class Patience {
  private Patience() {}

  /**
   * What a fetch gives.
   *
   * @throws WeirException DEADLINE_EXCEEDED, or why it gives nothing
   */
  static <T> T await(CompletableFuture<T> fetch, Instant deadline) throws InterruptedException {
    long nanos = Duration.between(Instant.now(), deadline).toNanos();
    try {
      return fetch.get(Math.max(0, nanos), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw late("the deadline passed while the data files of the query were fetched");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof WeirException failure) {
        throw new WeirException(failure.code(), failure.getMessage(), failure.hint(), failure);
      }
      throw new IllegalStateException("fetches fail with coded errors only", e);
    }
  }

  static WeirException late(String message) {
    return new WeirException(
        ErrorCode.DEADLINE_EXCEEDED, message, "Read less, or allow more time.");
  }

  static WeirException stopping() {
    return new WeirException(
        ErrorCode.UNAVAILABLE, "the node is stopping", "Try again in a moment.");
  }
}
