package dev.weir.engine.execution.function;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Observes whether a statement rounds a product of decimals, which only its values decide. DuckDB's
 * threads find the watch by its random ID. Thread-safe.
 */
public final class RoundingWatch implements AutoCloseable {
  private static final Map<Long, RoundingWatch> OPEN = new ConcurrentHashMap<>();

  private final long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
  private final Runnable listener;
  private volatile boolean notified;

  private RoundingWatch(Runnable listener) {
    this.listener = listener;
  }

  /**
   * Opens a watch.
   *
   * @param listener called for rounded products until it has returned once; may fail the statement
   *     with a {@link dev.weir.engine.analyzer.function.FunctionException}
   */
  public static RoundingWatch open(Runnable listener) {
    RoundingWatch watch = new RoundingWatch(listener);
    OPEN.put(watch.id, watch);
    return watch;
  }

  /** Reports a rounded product to a watch, if that is open. */
  static void report(long id) {
    RoundingWatch watch = OPEN.get(id);
    if (watch != null && !watch.notified) {
      watch.listener.run();
      watch.notified = true;
    }
  }

  public long id() {
    return id;
  }

  @Override
  public void close() {
    OPEN.remove(id);
  }
}
