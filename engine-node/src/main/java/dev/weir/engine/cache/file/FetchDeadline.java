package dev.weir.engine.cache.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for data file fetches until the query's deadline. */
final class FetchDeadline {
  private FetchDeadline() {}

  /**
   * Returns the result of the fetch.
   *
   * @throws WeirException DEADLINE_EXCEEDED, or the fetch's own failure
   */
  static <T> T await(CompletableFuture<T> fetch, Instant deadline) throws InterruptedException {
    long nanos = Duration.between(Instant.now(), deadline).toNanos();
    try {
      return fetch.get(Math.max(0, nanos), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw exceeded("the deadline passed while the query's data files were being fetched");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof WeirException failure) {
        throw new WeirException(failure.code(), failure.getMessage(), failure.hint(), failure);
      }
      throw new IllegalStateException(
          "fetching a data file failed with an unexpected exception", e);
    }
  }

  static WeirException exceeded(String message) {
    return new WeirException(
        ErrorCode.DEADLINE_EXCEEDED, message, "Read less data, or increase the statement timeout.");
  }

  static WeirException shuttingDown() {
    return new WeirException(
        ErrorCode.UNAVAILABLE, "the node is shutting down", "Try again in a moment.");
  }
}
