package dev.weir.web.live;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * The client of one WebSocket connection: its identity, its last activity, and a bounded queue of
 * requests that run sequentially on a dedicated virtual thread. Thread-safe.
 */
public final class LiveClient implements AutoCloseable {
  private final Caller caller;
  private final Supplier<Caller> identity;
  private final ThreadPoolExecutor worker;
  private final AtomicInteger waitingBytes = new AtomicInteger();
  private volatile long lastActivityNanos = System.nanoTime();

  /**
   * Creates the client.
   *
   * @param identity reauthenticates the client
   * @param waitingMax maximum number of queued messages
   */
  public LiveClient(Caller caller, Supplier<Caller> identity, int waitingMax) {
    this.caller = caller;
    this.identity = identity;
    this.worker =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(waitingMax),
            Thread.ofVirtual().name("live-", 0).factory());
  }

  /** Returns the user who opened the connection. */
  public Caller caller() {
    return caller;
  }

  /**
   * Reauthenticates the client with the credentials from the handshake.
   *
   * @throws WeirException UNAUTHENTICATED if they are no longer valid, UNAVAILABLE if they cannot
   *     be verified
   */
  public Caller recheck() {
    return identity.get();
  }

  /** Records that a message was received. */
  public void recordActivity() {
    lastActivityNanos = System.nanoTime();
  }

  /** Returns the time since the last received message. */
  public long idleMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastActivityNanos);
  }

  /**
   * Queues a task that handles a large message. Returns false if the queue is full, or if the
   * queued messages already exceed {@code bytesMax} bytes.
   *
   * @param bytes size of the message
   */
  public boolean enqueue(Runnable work, int bytes, int bytesMax) {
    if (waitingBytes.get() > bytesMax) {
      return false;
    }
    waitingBytes.addAndGet(bytes);
    return enqueue(
        () -> {
          try {
            work.run();
          } finally {
            waitingBytes.addAndGet(-bytes);
          }
        });
  }

  /** Queues a task. Returns false if the queue is full. */
  public boolean enqueue(Runnable work) {
    try {
      worker.execute(work);
      return true;
    } catch (RejectedExecutionException full) {
      return false;
    }
  }

  /**
   * Discards queued tasks. The running task is not interrupted: it is short, and some databases do
   * not tolerate interrupts.
   */
  @Override
  public void close() {
    worker.shutdown();
    worker.getQueue().clear();
  }
}
