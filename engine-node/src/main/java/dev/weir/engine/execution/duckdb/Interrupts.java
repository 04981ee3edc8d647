package dev.weir.engine.execution.duckdb;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.locks.Lock;
import org.duckdb.DuckDBConnection;

/**
 * Interrupts the work of a DuckDB connection. The driver's {@code Statement.cancel()} has no effect
 * during Arrow export, where a long query spends its time, so this calls the connection's
 * non-public interrupt method by reflection.
 */
final class Interrupts {
  private static final Method INTERRUPT;
  private static final Field LOCK;

  static {
    try {
      INTERRUPT = DuckDBConnection.class.getDeclaredMethod("interrupt");
      INTERRUPT.setAccessible(true);
      LOCK = DuckDBConnection.class.getDeclaredField("connRefLock");
      LOCK.setAccessible(true);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private Interrupts() {}

  /** Interrupts the connection. Safe to call from any thread while the connection is open. */
  static void interrupt(DuckDBConnection connection) {
    try {
      Lock lock = (Lock) LOCK.get(connection);
      lock.lock();
      try {
        INTERRUPT.invoke(connection);
      } finally {
        lock.unlock();
      }
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("failed to interrupt a DuckDB connection", e);
    }
  }
}
