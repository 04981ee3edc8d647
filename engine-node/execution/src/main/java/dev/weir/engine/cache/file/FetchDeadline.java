package dev.weir.engine.cache.file;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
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
      throw exceededWhileFetching();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof WeirException failure) {
        throw new WeirException(failure.code(), failure.getMessage(), failure.hint(), failure);
      }
      throw new IllegalStateException(
          "fetching a data file failed with an unexpected exception", e);
    }
  }

  /**
   * Waits for the fetch like {@link #await(CompletableFuture, Instant)}.
   *
   * @param check called regularly; throws to end the wait
   */
  static void await(CompletableFuture<?> fetch, Instant deadline, Runnable check)
      throws InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    var unused = fetch.whenComplete((result, failure) -> done.countDown());
    while (!done.await(ScanWindow.CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
      check.run();
    }
    Object ignored = await(fetch, deadline);
  }

  /** Throws DEADLINE_EXCEEDED if the deadline has passed. */
  static void require(Instant deadline) {
    if (Instant.now().isAfter(deadline)) {
      throw exceededWhileFetching();
    }
  }

  private static WeirException exceededWhileFetching() {
    return exceeded("the deadline passed while the query's data files were being fetched");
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
