package dev.weir.queue;

import java.util.concurrent.TimeUnit;

/** Wakes who waits for work. A ring between looking and waiting is not lost. Thread-safe. */
public final class Bell {
  private long rings;

  /** How often it has rung. */
  public synchronized long rings() {
    return rings;
  }

  /** Wakes everybody. */
  public synchronized void ring() {
    rings++;
    notifyAll();
  }

  /** Returns when it has rung more often than {@code heard}, or after so long. */
  public synchronized void await(long heard, long nanos) throws InterruptedException {
    long end = System.nanoTime() + nanos;
    long left = nanos;
    while (rings == heard && left > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      left = end - System.nanoTime();
    }
  }
}
