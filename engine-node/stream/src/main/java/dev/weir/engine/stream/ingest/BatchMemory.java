package dev.weir.engine.stream.ingest;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of the batches that a gateway is receiving. A batch reserves memory as its
 * bytes arrive, so a stalled client holds only what it has sent. One batch at a time may exceed the
 * limit: otherwise batches could wait for each other until all of them fail. Thread-safe.
 */
final class BatchMemory {
  private final long bytesMax;
  private final Duration timeout;
  private long reservedBytes;
  private @Nullable Reservation overdrawn;

  BatchMemory(long bytesMax, Duration timeout) {
    this.bytesMax = bytesMax;
    this.timeout = timeout;
  }

  /** Returns an empty reservation. */
  Reservation open() {
    return new Reservation();
  }

  private synchronized void reserve(Reservation batch, long bytes) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (reservedBytes + bytes > bytesMax && overdrawn != null && overdrawn != batch) {
      long remaining = deadline - System.nanoTime();
      if (remaining <= 0) {
        throw new WeirException(
            ErrorCode.BACKLOG_FULL,
            "the gateway has no memory for another batch",
            "No rows were accepted. Retry, and send smaller batches or fewer at a time.");
      }
      TimeUnit.NANOSECONDS.timedWait(this, remaining);
    }
    reservedBytes += bytes;
    batch.bytes += bytes;
    if (reservedBytes > bytesMax) {
      overdrawn = batch;
    }
  }

  private synchronized void release(Reservation batch) {
    reservedBytes -= batch.bytes;
    batch.bytes = 0;
    if (overdrawn == batch) {
      overdrawn = null;
    }
    notifyAll();
  }

  /** The memory of one batch, released on close. */
  final class Reservation implements AutoCloseable {
    private long bytes;

    /**
     * Reserves more memory, and waits if necessary.
     *
     * @throws WeirException BACKLOG_FULL after the timeout
     */
    void grow(long additionalBytes) {
      try {
        reserve(this, additionalBytes);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new WeirException(
            ErrorCode.UNAVAILABLE, "the gateway is shutting down", "Retry.", interrupted);
      }
    }

    @Override
    public void close() {
      release(this);
    }
  }
}
