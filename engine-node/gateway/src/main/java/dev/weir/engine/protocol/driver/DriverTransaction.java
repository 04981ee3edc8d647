package dev.weir.engine.protocol.driver;

import dev.weir.contracts.caller.Caller;
import org.jspecify.annotations.Nullable;

/**
 * A transaction that a driver opened. The warehouse's transaction begins only with the first write.
 * Python's DB-API opens a transaction on connect and after every commit, so a client that only
 * reads would otherwise never see new rows, and would fail after the idle timeout. Thread-safe.
 */
public final class DriverTransaction {
  private final SessionStatements statements;
  private @Nullable String id;

  public DriverTransaction(SessionStatements statements) {
    this.statements = statements;
  }

  /** Returns the ID of the warehouse's transaction, or null if it has not begun. */
  public synchronized @Nullable String id() {
    return id;
  }

  /** Begins the warehouse's transaction if necessary, and returns its ID. */
  public synchronized String begin(Caller caller) {
    if (id == null) {
      id = statements.begin(caller.withTransaction(null));
    }
    return id;
  }

  /** Ends the warehouse's transaction, even if that fails. The next write begins another one. */
  public synchronized void end(Caller caller, boolean commit) {
    if (id == null) {
      return;
    }
    Caller inTransaction = caller.withTransaction(id);
    id = null;
    if (commit) {
      statements.commit(inTransaction);
    } else {
      statements.rollback(inTransaction);
    }
  }
}
