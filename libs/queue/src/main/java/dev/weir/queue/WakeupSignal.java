package dev.weir.queue;

import java.util.concurrent.TimeUnit;

/**
 * Wakes threads that wait for work. A signal that arrives between checking for work and waiting is
 * not lost. Thread-safe.
 */
public final class WakeupSignal {
  private long signalCount;

  /**
   * Returns the number of signals so far. Read it before checking for work and pass it to {@link
   * #await}.
   */
  public synchronized long signalCount() {
    return signalCount;
  }

  /** Wakes all waiting threads. */
  public synchronized void signal() {
    signalCount++;
    notifyAll();
  }

  /** Waits until the signal count differs from {@code seenCount}, or the timeout expires. */
  public synchronized void await(long seenCount, long nanos) throws InterruptedException {
    long end = System.nanoTime() + nanos;
    long remaining = nanos;
    while (signalCount == seenCount && remaining > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, remaining);
      remaining = end - System.nanoTime();
    }
  }
}
