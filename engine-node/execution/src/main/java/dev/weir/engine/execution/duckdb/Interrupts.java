package dev.weir.engine.execution.duckdb;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import org.duckdb.DuckDBConnection;
import org.duckdb.QueryProgress;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts and observes the work of a DuckDB connection from another thread.
 *
 * <p>Calls the driver's native methods by reflection. {@code Statement.cancel()} has no effect
 * during Arrow export, where a long query spends its time, and the driver's methods wait for a lock
 * that is held while a statement is planned. The native methods only access atomic variables.
 * Without that lock, the caller must ensure that no thread closes the connection during a call.
 */
public final class Interrupts {
  private static final Method INTERRUPT;
  private static final Method PROGRESS;
  private static final Field HANDLE;

  static {
    try {
      Class<?> driver =
          Class.forName("org.duckdb.DuckDBNative", false, DuckDBConnection.class.getClassLoader());
      INTERRUPT = driver.getDeclaredMethod("duckdb_jdbc_interrupt", ByteBuffer.class);
      INTERRUPT.setAccessible(true);
      PROGRESS = driver.getDeclaredMethod("duckdb_jdbc_query_progress", ByteBuffer.class);
      PROGRESS.setAccessible(true);
      HANDLE = DuckDBConnection.class.getDeclaredField("connRef");
      HANDLE.setAccessible(true);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private Interrupts() {}

  /** Interrupts the connection's statement, if any. */
  public static void interrupt(DuckDBConnection connection) {
    var unused = call(INTERRUPT, connection);
  }

  /** Returns the progress of the connection's statement from 0 to 100, or -1 if unknown. */
  public static double percent(DuckDBConnection connection) {
    return call(PROGRESS, connection) instanceof QueryProgress progress
        ? progress.getPercentage()
        : -1;
  }

  private static @Nullable Object call(Method method, DuckDBConnection connection) {
    try {
      Object handle = HANDLE.get(connection);
      return handle == null ? null : method.invoke(null, handle);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("failed to call " + method.getName(), e);
    }
  }
}
