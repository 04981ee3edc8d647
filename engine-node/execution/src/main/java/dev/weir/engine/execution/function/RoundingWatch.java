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
  private final boolean divides;
  private final Runnable listener;
  private volatile boolean notified;

  private RoundingWatch(boolean divides, Runnable listener) {
    this.divides = divides;
    this.listener = listener;
  }

  /**
   * Opens a watch.
   *
   * @param divides whether the statement computes quotients, which PostgreSQL rounds too
   * @param listener called for the first rounded product of each thread at most; may fail the
   *     statement with a {@link dev.weir.engine.analyzer.function.FunctionException}
   */
  public static RoundingWatch open(boolean divides, Runnable listener) {
    RoundingWatch watch = new RoundingWatch(divides, listener);
    OPEN.put(watch.id, watch);
    return watch;
  }

  /**
   * Reports a rounded product to a watch, if that is open.
   *
   * @param mayBeQuotient whether a factor has the type and the decimal places of a quotient
   */
  static void report(long id, boolean mayBeQuotient) {
    RoundingWatch watch = OPEN.get(id);
    if (watch != null && !watch.notified && !(mayBeQuotient && watch.divides)) {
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
