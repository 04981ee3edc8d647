package dev.weir.engine.protocol.flight;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.StatementDescription;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** The open prepared statements, limited per principal and expired when idle. Thread-safe. */
final class PreparedStatementRegistry {
  private final int maxPerPrincipal;
  private final Cache<ByteString, PreparedStatement> open;

  PreparedStatementRegistry(int maxPerPrincipal, long idleMillis) {
    this.maxPerPrincipal = maxPerPrincipal;
    this.open = Caffeine.newBuilder().expireAfterAccess(Duration.ofMillis(idleMillis)).build();
  }

  /**
   * Registers a statement and returns its new handle.
   *
   * @throws WeirException QUEUE_FULL if the caller has too many open statements
   */
  ByteString add(
      Caller caller,
      String sql,
      ClientSession session,
      String transactionHandle,
      StatementDescription description) {
    long held = open.asMap().values().stream().filter(s -> s.belongsTo(caller)).count();
    if (held >= maxPerPrincipal) {
      open.cleanUp();
      throw new WeirException(
          ErrorCode.QUEUE_FULL,
          held + " prepared statements are open, which is the limit.",
          "Close prepared statements after use.");
    }
    ByteString handle = ByteString.copyFromUtf8(UUID.randomUUID().toString());
    open.put(handle, new PreparedStatement(caller, sql, session, transactionHandle, description));
    return handle;
  }

  /**
   * Returns the statement for a handle.
   *
   * @throws WeirException QUERY_NOT_FOUND if the statement is closed, has expired or belongs to
   *     another user
   */
  PreparedStatement find(ByteString handle, Caller caller) {
    PreparedStatement statement = open.getIfPresent(handle);
    if (statement == null || !statement.belongsTo(caller)) {
      throw new WeirException(
          ErrorCode.QUERY_NOT_FOUND,
          "The prepared statement is closed or has expired.",
          "Prepare the statement again.");
    }
    return statement;
  }

  /** Closes a statement. Does nothing if it is already closed. */
  void close(ByteString handle, Caller caller) {
    PreparedStatement statement = open.getIfPresent(handle);
    if (statement != null && statement.belongsTo(caller)) {
      open.invalidate(handle);
    }
  }

  /** A prepared statement with its most recently bound parameters. */
  static final class PreparedStatement {
    private final Caller owner;
    private final String sql;
    private final ClientSession session;
    private final String transactionHandle;
    private final StatementDescription description;
    private volatile Bound bound;

    /** One row of parameters and the result columns that they produce. */
    private record Bound(byte[] parameters, List<ResultColumn> columns) {}

    private PreparedStatement(
        Caller owner,
        String sql,
        ClientSession session,
        String transactionHandle,
        StatementDescription description) {
      this.transactionHandle = transactionHandle;
      this.owner = owner;
      this.sql = sql;
      this.session = session;
      this.description = description;
      this.bound = new Bound(new byte[0], description.columns());
    }

    String sql() {
      return sql;
    }

    ClientSession session() {
      return session;
    }

    /** Returns the driver transaction in which the statement was prepared, or an empty string. */
    String transactionHandle() {
      return transactionHandle;
    }

    StatementDescription description() {
      return description;
    }

    void bind(byte[] parameters, List<ResultColumn> columns) {
      bound = new Bound(parameters, columns);
    }

    /** Returns the result columns for the most recently bound parameters. */
    List<ResultColumn> columns() {
      return bound.columns();
    }

    /** Returns a Flight ticket that runs this statement in the client's current session. */
    StatementTicket ticket(ClientSession current) {
      return StatementTicket.of(sql, session.continuedIn(current), bound.parameters());
    }

    private boolean belongsTo(Caller caller) {
      return owner.tenant().equals(caller.tenant()) && owner.id().equals(caller.id());
    }
  }
}
