package dev.weir.database;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Makes a transaction the only writer of the embedded database, from its first statement that is
 * not a plain SELECT until {@link #close}. Belongs to the transaction's thread.
 *
 * <p>An H2 commit collects the tables, indexes, large objects and undo logs one at a time, so it
 * can store part of a concurrent transaction. If a killed process or a full disk prevents the next
 * commit, that part remains, for example as a row without its large object.
 */
final class WriterPermit implements AutoCloseable {
  private final Lock writers;
  private boolean acquired;

  WriterPermit(Lock writers) {
    this.writers = writers;
  }

  /** Waits for the other writers. Idempotent. */
  void acquire() {
    if (!acquired) {
      writers.lock();
      acquired = true;
    }
  }

  /** Returns a view of the connection whose statements acquire this permit before they write. */
  Connection guard(Connection connection) {
    return guard(Connection.class, connection);
  }

  private <T> T guard(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> invoke(target, method, arguments)));
  }

  private @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (arguments != null && arguments[0] instanceof String sql && mayWrite(sql)) {
      acquire();
    }
    try {
      Object result = method.invoke(target, arguments);
      return method.getReturnType() == Statement.class
          ? guard(Statement.class, (Statement) result)
          : result;
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private static boolean mayWrite(String sql) {
    return !sql.startsWith("SELECT") || sql.contains("FOR UPDATE");
  }

  @Override
  public void close() {
    if (acquired) {
      acquired = false;
      writers.unlock();
    }
  }
}
