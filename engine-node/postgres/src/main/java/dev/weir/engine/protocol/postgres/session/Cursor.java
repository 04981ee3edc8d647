package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.wire.Cancellation;
import dev.weir.engine.protocol.postgres.wire.ClientChannel;
import dev.weir.engine.protocol.postgres.wire.MessageBuffer;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The query of a portal that returns its rows in parts. It runs on a thread of its own, at most
 * {@link #CHUNKS_MAX} chunks ahead of the client. A small result therefore frees its slot in the
 * cluster at once, and the gateway spools a large one if another query waits for the slot.
 * Thread-safe.
 */
final class Cursor {
  private static final int CHUNKS_MAX = 16;

  /** Runs the query into the buffer, which it passes to {@link Cursor#offer} when it is full. */
  @FunctionalInterface
  interface Producer {
    void run(MessageBuffer rows, Cancellation cancellation) throws IOException;
  }

  private final ClientChannel client;
  private final Cancellation cancellation = new Cancellation();

  /** Whole DataRow messages. */
  private final Queue<ByteBuffer> chunks = new ArrayDeque<>();

  private @Nullable RuntimeException failure;
  private boolean finished;
  private boolean closed;
  private boolean waiting;
  private long waitingSinceNanos;

  Cursor(ClientChannel client) {
    this.client = client;
  }

  /** Runs the query on the calling thread. */
  void produce(Producer producer) {
    RuntimeException error = null;
    try {
      MessageBuffer rows = new MessageBuffer();
      producer.run(rows, cancellation);
      boolean unused = offer(rows, Long.MAX_VALUE);
    } catch (RuntimeException e) {
      error = e;
    } catch (IOException | Error e) {
      error = new IllegalStateException(e);
    }
    synchronized (this) {
      failure = error;
      finished = true;
      notifyAll();
    }
  }

  /**
   * Moves a buffer's rows to the cursor. Waits while the client is too far behind, and returns
   * false after {@code waitNanos}. The stall limit spans successive calls.
   */
  synchronized boolean offer(MessageBuffer rows, long waitNanos) {
    int length = rows.size();
    long start = System.nanoTime();
    if (!waiting) {
      waiting = true;
      waitingSinceNanos = start;
    }
    long deadline = waitingSinceNanos + TimeUnit.MILLISECONDS.toNanos(client.stalledMillisMax());
    while (rows.size() > 0) {
      cancellation.check();
      if (reserve(length)) {
        chunks.add(ByteBuffer.wrap(Arrays.copyOf(rows.array(), length)));
        rows.truncate(0);
        notifyAll();
        break;
      }
      long now = System.nanoTime();
      if (deadline - now <= 0) {
        throw new PgException(
            SqlState.QUERY_CANCELED,
            "the query was cancelled, because the client stopped fetching its rows",
            "Run it again, and fetch the rows without long pauses.");
      }
      if (now - start >= waitNanos) {
        return false;
      }
      await(Math.min(deadline - now, waitNanos - (now - start)));
    }
    waiting = false;
    return true;
  }

  private boolean reserve(int length) {
    if (closed) {
      return false;
    }
    if (chunks.isEmpty()) {
      client.memory().reserve(length);
      return true;
    }
    return chunks.size() < CHUNKS_MAX && client.memory().tryReserve(length);
  }

  /** Waits for rows, and returns false at the end of the result. Throws the query's failure. */
  synchronized boolean awaitRows() {
    while (chunks.isEmpty() && !finished) {
      await(Long.MAX_VALUE);
    }
    if (chunks.isEmpty() && failure != null) {
      throw failure;
    }
    return !chunks.isEmpty();
  }

  /** Moves rows of one chunk to {@code out}, after {@link #awaitRows}, and returns their number. */
  synchronized int transfer(long rowsMax, MessageBuffer out) {
    ByteBuffer chunk = chunks.element();
    int end = chunk.position();
    int rows = 0;
    for (; rows < rowsMax && end < chunk.limit(); rows++) {
      end += 1 + chunk.getInt(end + 1);
    }
    out.bytes(chunk.array(), chunk.position(), end - chunk.position());
    if (!chunk.position(end).hasRemaining()) {
      client.memory().release(chunks.remove().capacity());
      notifyAll();
    }
    return rows;
  }

  /** Stops the query. Does not wait for it. */
  void cancel() {
    cancellation.cancel();
    synchronized (this) {
      notifyAll();
    }
  }

  /** Stops the query and releases the rows. */
  void close() {
    cancel();
    synchronized (this) {
      closed = true;
      chunks.forEach(chunk -> client.memory().release(chunk.capacity()));
      chunks.clear();
    }
  }

  @SuppressWarnings("WaitNotInLoop") // Both callers loop.
  private void await(long nanos) {
    try {
      TimeUnit.NANOSECONDS.timedWait(this, nanos);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new PgException(
          SqlState.QUERY_CANCELED, "the query was interrupted", null, interrupted);
    }
  }
}
