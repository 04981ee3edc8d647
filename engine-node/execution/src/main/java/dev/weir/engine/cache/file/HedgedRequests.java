package dev.weir.engine.cache.file;

import dev.weir.contracts.files.UncheckedIo;
import dev.weir.contracts.tracing.Tracing;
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
final class HedgedRequests implements AutoCloseable {
  /** Number of responses needed to estimate latency before hedging starts. */
  static final int WARMUP_RESPONSES = 20;

  /**
   * A duplicate (hedged) request is sent when the first request has taken this multiple of the
   * average latency.
   */
  private static final int DELAY_FACTOR = 5;

  private static final long DELAY_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int REQUESTS_PER_HEDGE = 20;

  /** Weight of the latest sample in the moving average. */
  private static final double SMOOTHING = 0.1;

  private final FileCacheMetrics metrics;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("file-request-", 0).factory());

  // Guarded by this.
  private double averageNanos;
  private long responses;
  private long hedges;

  HedgedRequests(FileCacheMetrics metrics) {
    this.metrics = metrics;
  }

  /** An idempotent request. */
  interface IdempotentRead {
    byte[] run() throws IOException;
  }

  /** Runs the request, hedging it if it is slow, and returns the response. */
  byte[] execute(IdempotentRead request) throws IOException {
    long started = System.nanoTime();
    CompletableFuture<byte[]> response = start(request);
    try {
      byte[] bytes = response.get(hedgeDelayNanos(), TimeUnit.NANOSECONDS);
      recordLatency(System.nanoTime() - started);
      return bytes;
    } catch (TimeoutException late) {
      byte[] bytes = hedge(response, request);
      metrics.recordLatency(System.nanoTime() - started);
      return bytes;
    } catch (ExecutionException failure) {
      throw causeOf(failure);
    } catch (InterruptedException stopping) {
      throw interrupted();
    }
  }

  private byte[] hedge(CompletableFuture<byte[]> first, IdempotentRead request) throws IOException {
    CompletableFuture<byte[]> response = first;
    if (tryAcquireHedge()) {
      metrics.hedged();
      CompletableFuture<byte[]> hedged = start(request);
      // If one request fails, use the result of the other.
      response =
          first
              .exceptionallyCompose(failure -> hedged)
              .applyToEither(hedged.exceptionallyCompose(failure -> first), bytes -> bytes);
    }
    try {
      return response.get();
    } catch (ExecutionException failure) {
      throw causeOf(failure);
    } catch (InterruptedException stopping) {
      throw interrupted();
    }
  }

  private CompletableFuture<byte[]> start(IdempotentRead request) throws IOException {
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            return UncheckedIo.call(request::run);
          },
          Tracing.wrap(threads));
    } catch (RejectedExecutionException closed) {
      throw interrupted();
    }
  }

  /** Returns the moving average of the latency, or 0 before the first response. */
  synchronized double averageNanos() {
    return averageNanos;
  }

  private synchronized long hedgeDelayNanos() {
    return responses < WARMUP_RESPONSES
        ? Long.MAX_VALUE
        : Math.max(DELAY_NANOS_MIN, (long) (DELAY_FACTOR * averageNanos));
  }

  private synchronized void recordLatency(long nanos) {
    metrics.recordLatency(nanos);
    responses++;
    averageNanos += (responses == 1 ? 1 : SMOOTHING) * (nanos - averageNanos);
  }

  private synchronized boolean tryAcquireHedge() {
    responses++;
    boolean allowed = hedges * REQUESTS_PER_HEDGE < responses;
    hedges += allowed ? 1 : 0;
    return allowed;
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
