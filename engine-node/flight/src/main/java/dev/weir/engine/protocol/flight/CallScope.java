package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.script.SqlScript;
import dev.weir.engine.analyzer.command.Descriptor;
import dev.weir.engine.protocol.driver.DriverTransaction;
import dev.weir.engine.protocol.driver.SessionStatements;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The session and transaction in which one Flight SQL call runs its statements. */
final class CallScope {
  private final Caller user;
  private final SessionMiddleware client;
  private final @Nullable DriverTransaction driverTransaction;
  private final SessionStatements statements;
  private final Supplier<SessionState> state;

  /**
   * @param driverTransaction null if the driver is in autocommit mode; the client may then be in a
   *     transaction that it began with SQL
   * @param state registers the session on first use
   */
  CallScope(
      Caller user,
      SessionMiddleware client,
      @Nullable DriverTransaction driverTransaction,
      SessionStatements statements,
      Supplier<SessionState> state) {
    this.user = user;
    this.client = client;
    this.driverTransaction = driverTransaction;
    this.statements = statements;
    this.state = state;
  }

  SessionMiddleware client() {
    return client;
  }

  /** Returns the client's settings, session ID and current transaction. */
  ClientSession session() {
    ClientSession session = client.session();
    return driverTransaction == null
        ? session
        : session.withTransaction(Objects.requireNonNullElse(driverTransaction.id(), ""));
  }

  /** Returns the user, in the session and its current transaction. */
  Caller caller() {
    return session().applyTo(user);
  }

  /**
   * Prepares the session for a statement that is not read-only. May begin the transaction.
   *
   * @throws WeirException STATEMENT_NOT_SUPPORTED for a write that would commit although the
   *     application may intend to roll it back
   */
  void beforeUpdate(Descriptor statement, String sql) {
    if (client.mayExpectRollback()
        && statement.effect().writes()
        && statement.transaction() != Descriptor.InTransaction.CONTROL
        && !caller().inTransaction()) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "The Flight SQL JDBC driver ignores setAutoCommit(false) and rollback(), so this write"
              + " would commit at once.",
          "Add autocommit=true to the JDBC URL if that is intended. For a transaction, execute"
              + " BEGIN first, or use the PostgreSQL JDBC driver.");
    }
    if (driverTransaction != null
        && driverTransaction.id() == null
        && statement.needsTransaction()) {
      String unused = driverTransaction.begin(caller());
    }
    if (!client.sessionId().isEmpty() && SqlScript.createsTemporaryTable(sql)) {
      createsTemporaryTable();
    }
    if (!client.sessionId().isEmpty() && SqlScript.usesPreparedStatement(sql)) {
      state.get().mayHavePreparedSql();
    }
  }

  /**
   * Records that the session has temporary tables to drop when it closes.
   *
   * @throws WeirException BAD_REQUEST if the client has no session
   */
  void createsTemporaryTable() {
    state.get().mayHaveTemporaryTables();
  }

  /** Runs BEGIN, COMMIT or ROLLBACK, and returns false for any other statement. */
  boolean controlTransaction(String kind) {
    boolean commit = kind.equals(QueryStatus.COMMIT_KIND);
    boolean ends = commit || kind.equals(QueryStatus.ROLLBACK_KIND);
    if (kind.equals(QueryStatus.BEGIN_KIND) && !caller().inTransaction()) {
      begin();
    } else if (ends && driverTransaction != null) {
      driverTransaction.end(caller(), commit);
    } else if (ends && caller().inTransaction()) {
      endSqlTransaction(commit);
    } else {
      return false;
    }
    return true;
  }

  private void begin() {
    if (driverTransaction != null) {
      String unused = driverTransaction.begin(caller());
      return;
    }
    // Held by the connection instead, the transaction would turn into autocommit on a reconnect.
    if (!client.storesCookies()) {
      throw SessionMiddleware.cookiesRequired(
          "The transaction that BEGIN starts", "Turn off autocommit instead, or enable cookies");
    }
    String id = statements.begin(caller());
    state.get().beganWithSql(id);
    client.setTransaction(id);
  }

  private void endSqlTransaction(boolean commit) {
    Caller caller = caller();
    state.get().endedWithSql(client.transaction());
    client.setTransaction("");
    if (commit) {
      statements.commit(caller);
    } else {
      statements.rollback(caller);
    }
  }
}
