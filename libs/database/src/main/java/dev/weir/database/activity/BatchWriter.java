package dev.weir.database.activity;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.task.OnDemandTask;
import dev.weir.contracts.task.Retries;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Buffers entries in memory and writes them in batches on its own thread. While the database is
 * unavailable the entries wait, up to a limit; entries beyond it are dropped and reported.
 * Thread-safe.
 *
 * @param <T> the type of the entries
 */
final class BatchWriter<T> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BatchWriter.class);

  /** The flush interval, which bounds how much a killed process can lose. */
  private static final Duration INTERVAL = Duration.ofMillis(250);

  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);
  private static final int BATCH_ENTRIES_MAX = 500;

  /** If another process inserted the same row concurrently, the next attempt updates that row. */
  private static final RetryPolicy<Object> INSERT_RACES = Retries.on(ErrorCode.ALREADY_EXISTS, 5);

  private final String name;
  private final Sink<T> sink;
  private final long bytesMax;
  private final OnDemandTask flusher;
  private final Object writing = new Object();

  // Guarded by this.
  private final Deque<T> pending = new ArrayDeque<>();
  private long pendingBytes;
  private long dropped;

  // Guarded by the {@code writing} lock.
  private long droppedReported;

  /** The destination of the entries. */
  interface Sink<T> {
    /** Writes a batch. Must be idempotent: a batch whose outcome is unknown is written again. */
    void write(List<T> batch);

    /** Returns the approximate size of an entry in memory. */
    long bytes(T entry);

    /** Reports the number of dropped entries. Called once the database is available again. */
    void dropped(long entries);
  }

  /**
   * Creates a writer and starts its thread.
   *
   * @param name name of the log, used in messages and the thread name
   * @param bytesMax capacity of the buffer
   */
  BatchWriter(String name, long bytesMax, Sink<T> sink) {
    this.name = name;
    this.bytesMax = bytesMax;
    this.sink = sink;
    this.flusher =
        new OnDemandTask(
                name + "-writer",
                INTERVAL,
                IDLE_INTERVAL,
                () -> {
                  flush();
                  return pending() > 0;
                })
            .start();
  }

  /** Adds an entry without waiting for the database. */
  synchronized void add(T entry) {
    flusher.demand();
    long bytes = sink.bytes(entry);
    if (pendingBytes + bytes > bytesMax) {
      dropped++;
      return;
    }
    pending.addLast(entry);
    pendingBytes += bytes;
  }

  /**
   * Writes the entries that were added before this call.
   *
   * @throws WeirException if the database is unavailable; the entries stay buffered
   */
  void flush() {
    synchronized (writing) {
      for (int left = pending(); left > 0; ) {
        List<T> batch = peek(Math.min(left, BATCH_ENTRIES_MAX));
        write(batch);
        remove(batch.size());
        left -= batch.size();
      }
      long unreported = dropped() - droppedReported;
      if (unreported > 0) {
        LOG.error(
            "dropped entries that could not be written to the metadata DB: log={} entries={}",
            name,
            unreported);
        sink.dropped(unreported);
        droppedReported += unreported;
      }
    }
  }

  /** Returns the number of entries that are waiting to be written. */
  synchronized int pending() {
    return pending.size();
  }

  /** Returns the number of entries dropped since the process started. */
  synchronized long dropped() {
    return dropped;
  }

  /** Writes the remaining entries. */
  @Override
  public void close() {
    // Do not interrupt the thread: that would break a write in progress.
    flusher.stop();
    try {
      flush();
    } catch (WeirException e) {
      LOG.error(
          "lost buffered entries at shutdown because they could not be written to the "
              + "metadata DB: log={} entries={} cause={}",
          name,
          pending(),
          e.getMessage());
    }
  }

  /**
   * Writes a batch, dropping any entry that can never be stored so that it does not block later
   * entries.
   */
  private void write(List<T> batch) {
    try {
      Retries.run(INSERT_RACES, () -> sink.write(batch));
    } catch (RuntimeException e) {
      if (e instanceof WeirException known && known.code() != ErrorCode.BAD_REQUEST) {
        throw e;
      }
      if (batch.size() > 1) {
        batch.forEach(entry -> write(List.of(entry)));
        return;
      }
      LOG.error("dropping an entry that the metadata DB rejected: log={}", name, e);
      synchronized (this) {
        dropped++;
      }
    }
  }

  private synchronized List<T> peek(int entries) {
    return pending.stream().limit(entries).toList();
  }

  private synchronized void remove(int entries) {
    for (int i = 0; i < entries; i++) {
      pendingBytes -= sink.bytes(pending.removeFirst());
    }
  }
}
