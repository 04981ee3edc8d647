package dev.weir.queue;

import java.util.concurrent.TimeUnit;

/**
 * Wakes threads that wait for work. A signal that arrives between checking for work and waiting is
 * not lost. Thread-safe.
 */
public final class Bell {
  private long rings;

  /**
   * Returns the number of signals so far. Read it before checking for work and pass it to {@link
   * #await}.
   */
  public synchronized long rings() {
    return rings;
  }

  /** Wakes all waiting threads. */
  public synchronized void ring() {
    rings++;
    notifyAll();
  }

  /** Waits until the signal count differs from {@code heard}, or the timeout expires. */
  public synchronized void await(long heard, long nanos) throws InterruptedException {
    long end = System.nanoTime() + nanos;
    long left = nanos;
    while (rings == heard && left > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      left = end - System.nanoTime();
    }
  }
}
