package dev.weir.engine.protocol.postgres.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A client's socket as a worker thread uses it: an inbox of frames, and blocking output. The event
 * loop stops reading while the inbox is full, and the worker waits while the socket is, so a
 * connection's memory is bounded in both directions. Thread-safe; at most one worker has claimed
 * the channel at a time.
 */
public final class ClientChannel {
  private static final int INBOX_BYTES_MAX = 64 << 10;

  /** The approximate heap size of an empty frame. */
  private static final int FRAME_BYTES = 48;

  private final Channel channel;
  private final MemoryBudget.Account memory;
  private final long stalledMillisMax;
  private final Runnable onStall;
  private final Queue<Frame> inbox = new ArrayDeque<>();
  private long inboxBytes;
  private int currentCharge;
  private boolean claimed;
  private boolean signalled;
  private boolean awaitingClient = true;
  private volatile boolean closed;
  private volatile long sentNanos = System.nanoTime();
  private volatile Cancellation cancellation = new Cancellation();

  /**
   * Creates the channel.
   *
   * @param memory is credited with a frame's charge when the worker asks for the next frame
   * @param stalledMillisMax how long the worker waits for the client before it closes the socket
   * @param onStall called when that happens
   */
  public ClientChannel(
      Channel channel, MemoryBudget.Account memory, long stalledMillisMax, Runnable onStall) {
    this.channel = channel;
    this.memory = memory;
    this.stalledMillisMax = stalledMillisMax;
    this.onStall = onStall;
  }

  public MemoryBudget.Account memory() {
    return memory;
  }

  public long stalledMillisMax() {
    return stalledMillisMax;
  }

  public synchronized void offer(Frame frame) {
    inbox.add(frame);
    inboxBytes += FRAME_BYTES + frame.body().length;
    if (inboxBytes > INBOX_BYTES_MAX) {
      channel.config().setAutoRead(false);
    }
  }

  /** Announces new frames or another event. Returns true if the caller must start a worker. */
  public synchronized boolean signal() {
    notifyAll();
    boolean start = !claimed;
    signalled = claimed;
    claimed = true;
    return start;
  }

  /** Ends the worker's claim. Returns false, and retains it, if there was a signal meanwhile. */
  public synchronized boolean release() {
    claimed = signalled;
    signalled = false;
    return !claimed;
  }

  /** Wakes a worker that waits for the socket. */
  public synchronized void wake() {
    notifyAll();
  }

  /** Returns the next frame without removing it; null if none has arrived. */
  public synchronized @Nullable Frame peek() {
    return inbox.peek();
  }

  /** Removes the next frame; null if none has arrived or the socket is closed. */
  public synchronized @Nullable Frame poll() {
    Frame frame = closed ? null : inbox.poll();
    memory.release(currentCharge);
    currentCharge = frame == null ? 0 : Frame.charge(frame.body().length);
    if (frame == null) {
      endStatements();
    } else {
      awaitingClient = false;
      inboxBytes -= FRAME_BYTES + frame.body().length;
      if (inboxBytes <= INBOX_BYTES_MAX / 2 && !channel.config().isAutoRead()) {
        // On the event loop, so that it cannot overtake the call that stopped the reading.
        channel.eventLoop().execute(this::resumeReading);
      }
    }
    return frame;
  }

  private synchronized void resumeReading() {
    channel.config().setAutoRead(inboxBytes <= INBOX_BYTES_MAX);
  }

  /**
   * Waits for the next frame.
   *
   * @throws IOException if the client disconnects or stalls
   * @throws PgException QUERY_CANCELED
   */
  public synchronized Frame take() throws IOException {
    boolean unused = await(() -> !inbox.isEmpty(), true, System.nanoTime(), Long.MAX_VALUE);
    Frame frame = poll();
    if (frame == null) {
      throw disconnected();
    }
    return frame;
  }

  /** Sends and empties a buffer without waiting. */
  public void send(MessageBuffer out) {
    if (out.size() > 0) {
      ByteBuf bytes = channel.alloc().ioBuffer(out.size()).writeBytes(out.array(), 0, out.size());
      out.truncate(0);
      sentNanos = System.nanoTime();
      var unused = channel.writeAndFlush(bytes, channel.voidPromise());
    }
  }

  /**
   * Waits until the client has read most of the output.
   *
   * @param cancellable whether a cancel request ends the wait with QUERY_CANCELED
   * @throws IOException if the client disconnects or stalls
   */
  public synchronized void awaitWritable(boolean cancellable) throws IOException {
    boolean unused = await(channel::isWritable, cancellable, System.nanoTime(), Long.MAX_VALUE);
  }

  /**
   * Like a cancellable {@link #awaitWritable(boolean)}, but returns false after {@code waitNanos}.
   * The stall limit counts from the last output, so it spans successive calls.
   */
  public synchronized boolean awaitWritable(long waitNanos) throws IOException {
    return await(channel::isWritable, true, sentNanos, waitNanos);
  }

  private boolean await(
      BooleanSupplier condition, boolean cancellable, long stalledSinceNanos, long waitNanos)
      throws IOException {
    long start = System.nanoTime();
    long deadline = stalledSinceNanos + TimeUnit.MILLISECONDS.toNanos(stalledMillisMax);
    while (!closed) {
      if (cancellable) {
        cancellation.check();
      }
      if (condition.getAsBoolean()) {
        return true;
      }
      long now = System.nanoTime();
      long left = deadline - now;
      if (left <= 0) {
        onStall.run();
        close();
        break;
      }
      if (now - start >= waitNanos) {
        return false;
      }
      try {
        TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, waitNanos - (now - start)));
      } catch (InterruptedException interrupted) {
        // The gateway interrupts a query that is cancelled or past its deadline.
        Thread.currentThread().interrupt();
        throw new PgException(
            SqlState.QUERY_CANCELED, "the statement was interrupted", null, interrupted);
      }
    }
    throw disconnected();
  }

  /** Returns the cancellation of the current statements. */
  public Cancellation cancellation() {
    return cancellation;
  }

  /**
   * Ends the current statements and discards a cancel request that came too late for them. Call it
   * before sending the response that completes them.
   */
  public synchronized void endStatements() {
    awaitingClient = true;
    cancellation = new Cancellation();
    if (closed) {
      cancellation.cancel();
    }
  }

  /**
   * Stops the statements that the client has sent. As in PostgreSQL, this has no effect on an idle
   * session, and so none on its next statement.
   */
  public void cancel() {
    Cancellation current;
    synchronized (this) {
      if (awaitingClient && inbox.isEmpty() && !closed) {
        return;
      }
      current = cancellation;
    }
    current.cancel();
    wake();
  }

  /** Sends an error, if the socket has room for it, and closes the socket unless it is closed. */
  public synchronized void fail(ErrorReport error) {
    if (closed) {
      return;
    }
    MessageBuffer out = new MessageBuffer();
    error.writeFatal(out);
    send(out);
    close();
  }

  /** Closes the socket without waiting for the client to read the output. */
  public void close() {
    closed = true;
    var unused = channel.close();
  }

  public boolean isClosed() {
    return closed;
  }

  private static IOException disconnected() {
    return new IOException("the client disconnected");
  }
}
