package dev.weir.engine.protocol.postgres.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.protocol.driver.DriverTransaction;
import dev.weir.engine.protocol.driver.SessionStatements;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of a session, with PostgreSQL's rules. Outside BEGIN, the statements of one Query
 * message, or up to a Sync, form an implicit transaction. An error aborts either kind.
 *
 * <p>The warehouse's transaction begins with the first write or FOR UPDATE, so that earlier reads
 * see the latest data, as under READ COMMITTED. The warehouse has no savepoints, but a failed
 * statement changes nothing; a rollback to a savepoint is therefore possible if all writes precede
 * it, or all follow it. Not thread-safe.
 */
final class Transaction {
  private static final int SAVEPOINTS_MAX = 100;

  private record Savepoint(String name, long number, long writes, Settings.Snapshot settings) {}

  private final SessionStatements statements;
  private final DriverTransaction warehouse;
  private final Settings settings;
  private final List<Savepoint> savepoints = new ArrayList<>();
  private boolean block;
  private @Nullable Instant start;
  private boolean failed;
  private boolean moreFollow;
  private long writes;
  private long savepointsSet;

  Transaction(SessionStatements statements, Settings settings) {
    this.statements = statements;
    this.warehouse = new DriverTransaction(statements);
    this.settings = settings;
  }

  /** Returns the ID of the warehouse's transaction; null if it has not begun. */
  @Nullable String id() {
    return warehouse.id();
  }

  /** Returns when the client sent BEGIN; null outside a transaction block. */
  @Nullable Instant start() {
    return start;
  }

  /** Returns whether the client has sent BEGIN and not ended the transaction. */
  boolean isBlock() {
    return block;
  }

  boolean isFailed() {
    return failed;
  }

  /** Returns the status byte of ReadyForQuery. */
  char status() {
    return failed ? 'E' : block ? 'T' : 'I';
  }

  /** Records whether further statements may follow the next one in its implicit transaction. */
  void expectMore(boolean more) {
    moreFollow = more;
  }

  /** Returns whether further statements may follow the next one in its transaction. */
  boolean mayContinue() {
    return block || moreFollow;
  }

  /** Returns whether a write is allowed, and may share its commit with later ones. */
  boolean mayDeferWrites() {
    return mayContinue() && !failed && !settings.get(Setting.READ_ONLY).equals("on");
  }

  void requireNotFailed() {
    if (failed) {
      throw new PgException(
          SqlState.IN_FAILED_SQL_TRANSACTION,
          "current transaction is aborted, commands ignored until end of transaction block",
          "Send ROLLBACK.");
    }
  }

  void beforeRead(Caller caller) {
    if (block && settings.get(Setting.ISOLATION).equals(Setting.REPEATABLE_READ)) {
      String unused = warehouse.begin(caller);
    }
  }

  /**
   * Begins the warehouse's transaction for a query with FOR UPDATE, so that COMMIT detects later
   * changes to its rows. It counts as the first write, because a rollback to a later savepoint must
   * not end that transaction.
   */
  void beforeLockingRead(Caller caller) {
    if (mayContinue()) {
      String unused = warehouse.begin(caller);
      writes = Math.max(writes, 1);
    }
  }

  /** Checks that a statement may change data now, and begins the warehouse's transaction for it. */
  void beforeWrite(Caller caller, Descriptor statement) {
    if (settings.get(Setting.READ_ONLY).equals("on")) {
      throw new PgException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot execute " + statement.kind() + " in a read-only transaction",
          "Turn off the connection's read-only mode.");
    }
    if (!block && !moreFollow && id() == null) {
      return;
    }
    if (statement.needsTransaction()) {
      String unused = warehouse.begin(caller);
    } else if (block || id() != null) {
      throw cannotContain(statement.kind());
    }
  }

  static PgException cannotContain(String kind) {
    return new PgException(
        SqlState.ACTIVE_SQL_TRANSACTION,
        kind + " cannot run inside a transaction block",
        "Send it as a query of its own, with autocommit on.");
  }

  void afterWrite() {
    writes++;
  }

  void begin() {
    // Statements before BEGIN in the same message may have begun the warehouse's transaction.
    if (!block && id() == null) {
      start = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    }
    block = true;
  }

  /** Ends the transaction, even if that fails. A failed transaction is always rolled back. */
  void end(Caller caller, boolean commit) {
    boolean publish = commit && !failed;
    block = false;
    start = null;
    failed = false;
    writes = 0;
    savepoints.clear();
    boolean committed = false;
    try {
      warehouse.end(caller, publish);
      committed = publish;
    } finally {
      settings.endTransaction(committed);
    }
  }

  /** Marks the transaction as aborted. An implicit one must then be ended. */
  void fail() {
    failed = true;
  }

  /** Rolls back the transaction of a connection that has closed. */
  void abandon(Caller caller) {
    if (id() != null) {
      statements.rollbackAbandoned(caller.withTransaction(id()));
    }
  }

  void savepoint(String name) {
    requireBlock("SAVEPOINT");
    // Some drivers set a savepoint of the same name before every statement and release none.
    if (savepoints.size() == SAVEPOINTS_MAX) {
      savepoints.removeFirst();
    }
    savepoints.add(new Savepoint(name, ++savepointsSet, writes, settings.snapshot()));
  }

  /** Returns the number of the session's last savepoint. They are numbered from 1. */
  long savepointsSet() {
    return savepointsSet;
  }

  void removeSavepoints(String name) {
    savepoints.removeIf(savepoint -> savepoint.name.equals(name));
  }

  void release(String name) {
    requireBlock("RELEASE SAVEPOINT");
    savepoints.subList(indexOf(name), savepoints.size()).clear();
  }

  /** Rolls back to a savepoint, and returns its number. */
  long rollbackTo(Caller caller, String name) {
    requireBlock("ROLLBACK TO SAVEPOINT");
    int index = indexOf(name);
    Savepoint savepoint = savepoints.get(index);
    if (savepoint.writes != writes) {
      if (savepoint.writes > 0) {
        throw new PgException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "cannot roll back to a savepoint that lies between two writes",
            "Send ROLLBACK and repeat the transaction.");
      }
      writes = 0;
      warehouse.end(caller, false);
    }
    savepoints.subList(index + 1, savepoints.size()).clear();
    settings.restore(savepoint.settings);
    failed = false;
    return savepoint.number;
  }

  private int indexOf(String name) {
    int index = savepoints.stream().map(Savepoint::name).toList().lastIndexOf(name);
    if (index < 0) {
      throw new PgException(
          SqlState.INVALID_SAVEPOINT_SPECIFICATION,
          "savepoint \"" + name + "\" does not exist",
          "A transaction retains its last " + SAVEPOINTS_MAX + " savepoints.");
    }
    return index;
  }

  private void requireBlock(String statement) {
    if (!block) {
      throw new PgException(
          SqlState.NO_ACTIVE_SQL_TRANSACTION,
          statement + " can only be used in transaction blocks",
          "Send BEGIN first.");
    }
  }
}
