package dev.weir.engine.dialect.function;

import dev.weir.engine.analyzer.function.Rounding;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Observes whether a statement rounds a numeric, which only its values decide. DuckDB's threads
 * find the watch by its random ID. Thread-safe.
 */
public final class RoundingWatch implements AutoCloseable {
  private static final Map<Long, RoundingWatch> OPEN = new ConcurrentHashMap<>();

  private final long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
  private final Consumer<Rounding> listener;
  private final Set<Rounding> notified = ConcurrentHashMap.newKeySet();

  private RoundingWatch(Consumer<Rounding> listener) {
    this.listener = listener;
  }

  /**
   * Opens a watch.
   *
   * @param listener called for rounded values until it has returned once for their cause; may fail
   *     the statement with a {@link dev.weir.engine.analyzer.function.FunctionException}
   */
  public static RoundingWatch open(Consumer<Rounding> listener) {
    RoundingWatch watch = new RoundingWatch(listener);
    OPEN.put(watch.id, watch);
    return watch;
  }

  public static boolean isOpen(long id) {
    return OPEN.containsKey(id);
  }

  /** Reports a rounded value to a watch, if that is open. */
  static void report(long id, Rounding cause) {
    RoundingWatch watch = OPEN.get(id);
    if (watch != null && !watch.notified.contains(cause)) {
      watch.listener.accept(cause);
      watch.notified.add(cause);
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
