package dev.weir.engine.cache.file;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends a second, hedged request when a response is much slower than average, and uses the first
 * response to arrive (Dean and Barroso, "The tail at scale", 2013). Hedging is rate-limited so that
 * it does not double the load on a store that is slow overall. Thread-safe.
 */
final class Hedge implements AutoCloseable {
  /** Number of responses needed to estimate latency before hedging starts. */
  static final int KNOWN_AFTER = 20;

  /** A request is hedged after this multiple of the average latency. */
  private static final int LATE = 5;

  private static final long LATE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int ASKED_TWICE_OF = 20;

  /** Weight of the latest sample in the moving average. */
  private static final double NEWEST = 0.1;

  private final FileCacheMetrics metrics;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("file-request-", 0).factory());

  // Guarded by this.
  private double averageNanos;
  private long answers;
  private long second;

  Hedge(FileCacheMetrics metrics) {
    this.metrics = metrics;
  }

  /** An idempotent request. */
  interface Request {
    byte[] run() throws IOException;
  }

  /** Runs the request, hedging it if it is slow, and returns the response. */
  byte[] ask(Request request) throws IOException {
    long started = System.nanoTime();
    CompletableFuture<byte[]> answer = start(request);
    try {
      byte[] bytes = answer.get(patienceNanos(), TimeUnit.NANOSECONDS);
      answered(System.nanoTime() - started);
      return bytes;
    } catch (TimeoutException late) {
      byte[] bytes = either(answer, request);
      metrics.answered(System.nanoTime() - started);
      return bytes;
    } catch (ExecutionException failure) {
      throw causeOf(failure);
    } catch (InterruptedException stopping) {
      throw interrupted();
    }
  }

  private byte[] either(CompletableFuture<byte[]> first, Request request) throws IOException {
    CompletableFuture<byte[]> answer = first;
    if (mayAskAgain()) {
      metrics.hedged();
      CompletableFuture<byte[]> again = start(request);
      // If one request fails, use the result of the other.
      answer =
          first
              .exceptionallyCompose(failure -> again)
              .applyToEither(again.exceptionallyCompose(failure -> first), bytes -> bytes);
    }
    try {
      return answer.get();
    } catch (ExecutionException failure) {
      throw causeOf(failure);
    } catch (InterruptedException stopping) {
      throw interrupted();
    }
  }

  private CompletableFuture<byte[]> start(Request request) throws IOException {
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            try {
              return request.run();
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          },
          threads);
    } catch (RejectedExecutionException closed) {
      throw interrupted();
    }
  }

  /** Returns the moving average of the latency, or 0 before the first response. */
  synchronized double averageNanos() {
    return averageNanos;
  }

  private synchronized long patienceNanos() {
    return answers < KNOWN_AFTER
        ? Long.MAX_VALUE
        : Math.max(LATE_NANOS_MIN, (long) (LATE * averageNanos));
  }

  private synchronized void answered(long nanos) {
    metrics.answered(nanos);
    answers++;
    averageNanos += (answers == 1 ? 1 : NEWEST) * (nanos - averageNanos);
  }

  private synchronized boolean mayAskAgain() {
    answers++;
    boolean may = second * ASKED_TWICE_OF < answers;
    second += may ? 1 : 0;
    return may;
  }

  private static IOException causeOf(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof ExecutionException || cause instanceof CompletionException) {
      cause = cause.getCause();
    }
    return switch (cause) {
      case UncheckedIOException wrapped -> wrapped.getCause();
      case RuntimeException defect -> throw defect;
      case Error defect -> throw defect;
      default -> new IOException(cause);
    };
  }

  private static IOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("the node is shutting down");
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
