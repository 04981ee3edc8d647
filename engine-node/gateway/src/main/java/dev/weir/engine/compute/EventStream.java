package dev.weir.engine.compute;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.TimeUnit;

/**
 * Streams the events of one task to the gateway with flow control. Sending blocks until the gateway
 * is ready. It must therefore not happen on the gRPC call's thread, which delivers the readiness
 * notification. Thread-safe.
 *
 * @param <E> the type of the events
 */
final class EventStream<E> {
  private final ServerCallStreamObserver<E> observer;
  private final Runnable onCancel;
  private boolean cancelled;
  private boolean ended;

  /**
   * Creates the stream.
   *
   * @param onCancel invoked when the gateway cancels the call
   */
  EventStream(ServerCallStreamObserver<E> observer, Runnable onCancel) {
    this.observer = observer;
    this.onCancel = onCancel;
    observer.setOnReadyHandler(this::wake);
    observer.setOnCancelHandler(this::cancel);
  }

  private synchronized void wake() {
    notifyAll();
  }

  private void cancel() {
    synchronized (this) {
      cancelled = true;
      notifyAll();
    }
    onCancel.run();
  }

  /**
   * Sends an event, blocking until the gateway is ready to receive it.
   *
   * @throws WeirException CANCELLED if the gateway has cancelled the call or disconnected
   */
  synchronized void send(E event) {
    boolean unused = awaitReady(Long.MAX_VALUE);
    observer.onNext(event);
  }

  /**
   * Waits until the gateway is ready to receive an event, and returns false on timeout.
   *
   * @throws WeirException CANCELLED if the gateway has cancelled the call or disconnected
   */
  synchronized boolean awaitReady(long waitNanos) {
    long start = System.nanoTime();
    try {
      while (!cancelled && !observer.isReady()) {
        long left = waitNanos - (System.nanoTime() - start);
        if (left <= 0) {
          return false;
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      cancelled = true;
    }
    if (cancelled) {
      throw new WeirException(
          ErrorCode.CANCELLED, "the gateway cancelled the query or disconnected");
    }
    return true;
  }

  /**
   * Sends an event without flow control, unless the call has ended. Only after {@link #awaitReady},
   * or for events of which a task has few outstanding.
   */
  synchronized void post(E event) {
    if (!cancelled && !ended) {
      observer.onNext(event);
    }
  }

  /** Sends an optional event if the gateway is ready, and drops the event otherwise. */
  synchronized void offer(E event) {
    if (!cancelled && !ended && observer.isReady()) {
      observer.onNext(event);
    }
  }

  /** Sends the final event and completes the call. */
  synchronized void end(E event) {
    if (!cancelled && !ended) {
      ended = true;
      observer.onNext(event);
      observer.onCompleted();
    }
  }

  /** Ends the call with an error status instead of a result. */
  synchronized void fail(Status status) {
    if (!cancelled && !ended) {
      ended = true;
      observer.onError(status.asRuntimeException());
    }
  }
}
