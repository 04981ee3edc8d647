package dev.weir.engine.protocol.flight;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.protocol.driver.DriverTransaction;
import dev.weir.engine.protocol.driver.SessionStatements;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions of this gateway's Flight SQL clients that hold a transaction or temporary tables.
 * Like a prepared statement, a driver transaction is valid only on the gateway that opened it.
 * Bounded. Thread-safe.
 */
final class FlightSessions {
  private static final Logger LOG = LoggerFactory.getLogger(FlightSessions.class);
  private static final int SESSIONS_MAX = 100_000;
  private static final int TRANSACTIONS_PER_SESSION_MAX = 100;
  static final Duration IDLE_MAX = Duration.ofDays(7);

  /** Separates the session ID from the random part of a transaction handle. */
  private static final char SEPARATOR = '/';

  private record Key(String tenant, String user, String session) {
    static Key of(Caller caller, String session) {
      return new Key(caller.tenant(), caller.id(), session);
    }
  }

  private final Cache<Key, SessionState> sessions =
      Caffeine.newBuilder().maximumSize(SESSIONS_MAX).expireAfterAccess(IDLE_MAX).build();

  /** The connection that last used each session, unless it came through a proxy. */
  private final Cache<Key, ClientConnection> connections =
      Caffeine.newBuilder().maximumSize(SESSIONS_MAX).expireAfterAccess(IDLE_MAX).build();

  private final SessionStatements statements;
  private final Executor executor;
  private volatile boolean draining;

  /**
   * @param executor releases the sessions of closed connections
   */
  FlightSessions(SessionStatements statements, Executor executor) {
    this.statements = statements;
    this.executor = executor;
  }

  /**
   * Returns the session and transaction of a call.
   *
   * @param handle the transaction ID in the Flight SQL command; empty if it has none
   * @throws WeirException TRANSACTION_NOT_FOUND if the handle is unknown
   */
  CallScope scope(Caller caller, SessionMiddleware client, String handle) {
    if (handle.isEmpty()) {
      SessionState state = find(caller, client, client.sessionId());
      // The ADBC driver omits the transaction from bulk ingests and metadata calls.
      boolean joins = state != null && client.isAdbc();
      return scope(caller, client, state, joins ? state.onlyDriverTransaction() : null);
    }
    SessionState state = find(caller, client, sessionOf(handle));
    DriverTransaction transaction = state == null ? null : state.driverTransactions().get(handle);
    if (transaction == null) {
      throw notFound();
    }
    client.resume(sessionOf(handle));
    return scope(caller, client, state, transaction);
  }

  /**
   * Like {@link #scope}, for a statement that was prepared in the given transaction. Drivers reuse
   * a prepared statement after a commit, so it moves on to the session's next transaction.
   */
  CallScope preparedScope(Caller caller, SessionMiddleware client, String handle) {
    SessionState state = handle.isEmpty() ? null : find(caller, client, sessionOf(handle));
    DriverTransaction next =
        state == null || state.driverTransactions().containsKey(handle)
            ? null
            : state.onlyDriverTransaction();
    if (next == null) {
      return scope(caller, client, handle);
    }
    client.resume(sessionOf(handle));
    return scope(caller, client, state, next);
  }

  private CallScope scope(
      Caller caller,
      SessionMiddleware client,
      @Nullable SessionState state,
      @Nullable DriverTransaction transaction) {
    if (state != null && state.hasEnded(client.transaction())) {
      client.setTransaction("");
    }
    return new CallScope(caller, client, transaction, statements, () -> open(caller, client));
  }

  /** Opens a driver transaction and returns its handle. */
  String begin(Caller caller, SessionMiddleware client) {
    SessionState state = open(caller, client);
    if (state.driverTransactions().size() >= TRANSACTIONS_PER_SESSION_MAX) {
      throw new WeirException(
          ErrorCode.QUEUE_FULL,
          "The session has "
              + TRANSACTIONS_PER_SESSION_MAX
              + " open transactions, which is the limit.",
          "Commit or roll back each transaction.");
    }
    String handle = client.sessionId() + SEPARATOR + UUID.randomUUID();
    state.driverTransactions().put(handle, new DriverTransaction(statements));
    return handle;
  }

  /** Ends a driver transaction, even if that fails. Rolling back an unknown handle succeeds. */
  void end(Caller caller, SessionMiddleware client, String handle, boolean commit) {
    SessionState state = find(caller, client, sessionOf(handle));
    DriverTransaction transaction =
        state == null ? null : state.driverTransactions().remove(handle);
    if (transaction != null) {
      client.resume(sessionOf(handle));
      transaction.end(caller.withSession(sessionOf(handle)), commit);
    } else if (commit) {
      throw notFound();
    }
  }

  /** Rolls back the client's transactions and drops its temporary tables. */
  void close(Caller caller, SessionMiddleware client) {
    if (client.sessionId().isEmpty()) {
      return;
    }
    SessionState state = open(caller, client);
    if (!client.transaction().isEmpty() && !state.hasEnded(client.transaction())) {
      state.beganWithSql(client.transaction());
    }
    client.setTransaction("");
    Key key = Key.of(caller, client.sessionId());
    sessions.invalidate(key);
    connections.invalidate(key);
    state.release(statements);
  }

  /** Stops releasing sessions on disconnect, because their clients continue on another gateway. */
  void startDraining() {
    draining = true;
  }

  /** Releases the sessions of a connection in the background. */
  void disconnected(ClientConnection connection) {
    if (!draining) {
      executor.execute(
          () -> connections.asMap().keySet().forEach(key -> releaseIfOn(connection, key)));
    }
  }

  private void releaseIfOn(ClientConnection connection, Key key) {
    SessionState state =
        connections.asMap().remove(key, connection) ? sessions.getIfPresent(key) : null;
    if (state == null) {
      return;
    }
    if (state.driverTransactions().isEmpty()) {
      sessions.invalidate(key);
    }
    try {
      state.release(statements);
    } catch (WeirException failure) {
      LOG.warn("cannot release a Flight SQL session before its idle timeout", failure);
    }
  }

  private @Nullable SessionState find(Caller caller, SessionMiddleware client, String session) {
    Key key = Key.of(caller, session);
    SessionState state = sessions.getIfPresent(key);
    ClientConnection connection = client.directConnection();
    if (state != null && connection != null) {
      connections.put(key, connection);
    }
    return state;
  }

  private SessionState open(Caller caller, SessionMiddleware client) {
    String session = client.sessionId();
    if (session.isEmpty()) {
      throw SessionMiddleware.cookiesRequired("Behind a proxy, the session", "Enable cookies");
    }
    SessionState unused =
        sessions.get(Key.of(caller, session), key -> new SessionState(caller.withSession(session)));
    return Objects.requireNonNull(find(caller, client, session));
  }

  private static String sessionOf(String handle) {
    return handle.substring(0, Math.max(0, handle.indexOf(SEPARATOR)));
  }

  private static WeirException notFound() {
    return new WeirException(
        ErrorCode.TRANSACTION_NOT_FOUND,
        "The transaction has ended, or the gateway that opened it has stopped.",
        "Its uncommitted changes are lost. Roll back, prepare the statements again and repeat them.");
  }
}
