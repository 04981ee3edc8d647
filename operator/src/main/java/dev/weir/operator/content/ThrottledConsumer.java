package dev.weir.operator.content;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * A consumer that forwards the first value and then at most one value every two seconds, dropping
 * the rest. Not thread-safe.
 */
final class ThrottledConsumer<T> implements Consumer<T> {
  private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

  private final Consumer<T> delegate;
  private long last = System.nanoTime() - INTERVAL_NANOS;

  ThrottledConsumer(Consumer<T> delegate) {
    this.delegate = delegate;
  }

  @Override
  public void accept(T value) {
    long now = System.nanoTime();
    if (now - last >= INTERVAL_NANOS) {
      last = now;
      delegate.accept(value);
    }
  }
}
