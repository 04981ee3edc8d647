package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Caller;
import dev.weir.engine.protocol.driver.DriverTransaction;
import dev.weir.engine.protocol.driver.SessionStatements;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The resources that a session holds through this gateway, until it closes. Thread-safe. */
final class SessionState {
  private static final Logger LOG = LoggerFactory.getLogger(SessionState.class);

  private final Map<String, DriverTransaction> driverTransactions = new ConcurrentHashMap<>();
  private final Caller owner;
  private volatile @Nullable String sqlTransaction;
  private volatile @Nullable String endedSqlTransaction;
  private volatile boolean temporaryTables;
  private volatile boolean preparedSql;

  /**
   * @param owner the session's user, with the session ID and without a transaction
   */
  SessionState(Caller owner) {
    this.owner = owner;
  }

  /** Returns the open driver transactions by handle. The map is modifiable. */
  Map<String, DriverTransaction> driverTransactions() {
    return driverTransactions;
  }

  /** Returns the open driver transaction, or null unless there is exactly one. */
  @Nullable DriverTransaction onlyDriverTransaction() {
    List<DriverTransaction> open = List.copyOf(driverTransactions.values());
    return open.size() == 1 ? open.getFirst() : null;
  }

  void beganWithSql(String transaction) {
    sqlTransaction = transaction;
  }

  void endedWithSql(String transaction) {
    sqlTransaction = null;
    endedSqlTransaction = transaction;
  }

  /**
   * Returns whether the client has ended this transaction. Its cookie outlives a failed COMMIT,
   * because an error response cannot set cookies.
   */
  boolean hasEnded(String transaction) {
    return transaction.equals(endedSqlTransaction);
  }

  void mayHavePreparedSql() {
    preparedSql = true;
  }

  void mayHaveTemporaryTables() {
    temporaryTables = true;
  }

  /**
   * Rolls back the open transactions and drops the temporary tables and the statements of PREPARE.
   * A driver transaction retains its ID, so that it fails if the client reconnects and continues
   * it.
   */
  void release(SessionStatements statements) {
    List<@Nullable String> open = new ArrayList<>();
    open.add(sqlTransaction);
    sqlTransaction = null;
    driverTransactions.values().forEach(transaction -> open.add(transaction.id()));
    for (String id : open.stream().filter(Objects::nonNull).toList()) {
      LOG.warn(
          "rolling back the transaction of a Flight SQL client that closed without COMMIT: principal={}",
          owner.principal());
      statements.rollbackAbandoned(owner.withTransaction(id));
    }
    if (temporaryTables) {
      temporaryTables = false;
      statements.discardTemporaryTables(owner);
    }
    if (preparedSql) {
      preparedSql = false;
      statements.deallocateAll(owner);
    }
  }
}
