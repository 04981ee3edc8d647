package dev.weir.queue;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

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
  private synchronized long signalCount() {
    return signalCount;
  }

  /** Wakes all waiting threads. */
  public synchronized void signal() {
    signalCount++;
    notifyAll();
  }

  /** Waits until the signal count differs from {@code seenCount}, or the timeout expires. */
  private synchronized void await(long seenCount, long nanos) throws InterruptedException {
    long end = System.nanoTime() + nanos;
    long remaining = nanos;
    while (signalCount == seenCount && remaining > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, remaining);
      remaining = end - System.nanoTime();
    }
  }

  /**
   * Repeats an attempt after each signal, and at least every {@code intervalNanos}, until it
   * returns a value or {@code wait} has elapsed.
   */
  public <T> Optional<T> poll(Supplier<Optional<T>> attempt, Duration wait, long intervalNanos)
      throws InterruptedException {
    long end = System.nanoTime() + wait.toNanos();
    while (true) {
      long seenCount = signalCount();
      Optional<T> value = attempt.get();
      long remaining = end - System.nanoTime();
      if (value.isPresent() || remaining <= 0) {
        return value;
      }
      await(seenCount, Math.min(remaining, intervalNanos));
    }
  }
}
