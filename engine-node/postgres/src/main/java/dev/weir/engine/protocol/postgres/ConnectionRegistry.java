package dev.weir.engine.protocol.postgres;

import dev.weir.contracts.caller.Caller;
import dev.weir.engine.protocol.postgres.wire.PgException;
import dev.weir.engine.protocol.postgres.wire.SqlState;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The open connections of a server, and the limits on their number. Thread-safe. */
final class ConnectionRegistry {
  /** The connections that may be signing in at a time, beyond the free slots. */
  private static final int SIGNING_IN_MAX = 256;

  /** The numbers with which a client cancels the statements of its connection. */
  record Key(int processId, int secret) {}

  private record Entry(PostgresConnection connection, Key key, Caller user) {}

  private final SecureRandom random = new SecureRandom();
  private final SequencedSet<PostgresConnection> signingIn = new LinkedHashSet<>();
  private final Map<Integer, Entry> signedIn = new HashMap<>();
  private final int connectionsMax;
  private final PostgresMetrics metrics;

  ConnectionRegistry(int connectionsMax, PostgresMetrics metrics) {
    this.connectionsMax = connectionsMax;
    this.metrics = metrics;
  }

  /**
   * Adds a new connection. If too many are signing in, the oldest is closed, so that silent
   * connections cannot lock out the clients that have a token.
   */
  void opened(PostgresConnection connection) {
    PostgresConnection oldest;
    synchronized (this) {
      signingIn.add(connection);
      boolean full = signingIn.size() + signedIn.size() > connectionsMax + SIGNING_IN_MAX;
      oldest = full ? signingIn.removeFirst() : null;
    }
    if (oldest != null) {
      oldest.reject(PostgresMetrics.Reason.LIMIT, tooMany());
    }
  }

  /**
   * Gives an authenticated connection a slot.
   *
   * @throws PgException TOO_MANY_CONNECTIONS
   */
  synchronized Key admit(PostgresConnection connection, Caller user) {
    if (signedIn.size() >= connectionsMax) {
      throw tooMany();
    }
    Key key;
    do {
      key = new Key(random.nextInt(1, Integer.MAX_VALUE), random.nextInt());
    } while (signedIn.putIfAbsent(key.processId, new Entry(connection, key, user)) != null);
    signingIn.remove(connection);
    metrics.connections(signedIn.size());
    return key;
  }

  private PgException tooMany() {
    return new PgException(
        SqlState.TOO_MANY_CONNECTIONS,
        "the gateway has " + connectionsMax + " PostgreSQL connections, which is its limit",
        "Close idle connections, or add gateways.");
  }

  synchronized void closed(PostgresConnection connection, @Nullable Key key) {
    signingIn.remove(connection);
    if (key != null) {
      signedIn.remove(key.processId);
      metrics.connections(signedIn.size());
    }
    notifyAll();
  }

  /** Cancels the statements of the connection with this key, and returns whether there is one. */
  boolean cancel(Key key) {
    Optional<Entry> entry = find(key.processId).filter(found -> found.key.equals(key));
    entry.ifPresent(found -> found.connection.cancel());
    return entry.isPresent();
  }

  /** Implements {@link dev.weir.engine.protocol.postgres.session.PgSession#cancel}. */
  boolean cancel(Caller caller, int processId, boolean terminate) {
    Optional<PostgresConnection> own =
        find(processId)
            .filter(found -> found.user.tenant().equals(caller.tenant()))
            .filter(found -> found.user.id().equals(caller.id()))
            .map(Entry::connection);
    own.ifPresent(terminate ? PostgresConnection::terminate : PostgresConnection::cancel);
    return own.isPresent();
  }

  private synchronized Optional<Entry> find(int processId) {
    return Optional.ofNullable(signedIn.get(processId));
  }

  synchronized List<PostgresConnection> all() {
    return Stream.concat(signingIn.stream(), signedIn.values().stream().map(Entry::connection))
        .toList();
  }

  /** Waits until all sessions are released, and returns false if the time runs out first. */
  synchronized boolean awaitEmpty(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!signedIn.isEmpty() && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    return signedIn.isEmpty();
  }
}
