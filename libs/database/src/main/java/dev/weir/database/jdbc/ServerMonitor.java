package dev.weir.database.jdbc;

import io.agroal.api.AgroalDataSourceListener;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a restart or failover of the database server over a connection of its own, outside the
 * pool. Thread-safe.
 *
 * <p>Packets to a deleted pod are dropped without resetting the connection. A running statement
 * would thus wait for its socket timeout, which is long in order to allow slow statements. When a
 * probe fails, the monitor therefore aborts every pooled connection, idle or in use.
 */
public final class ServerMonitor implements AgroalDataSourceListener, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ServerMonitor.class);
  private static final long INTERVAL_MILLIS = 1_000;
  private static final int PROBE_TIMEOUT_MILLIS = 5_000;

  private final ServerConnections connections;
  private final Set<Connection> pooled = ConcurrentHashMap.newKeySet();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile @Nullable SQLException outage;

  public ServerMonitor(ServerConnections connections) {
    this.connections = connections;
  }

  public void start() {
    Thread.ofPlatform().daemon().name("database-monitor").start(this::run);
  }

  /** Throws the failure of the last probe, if it failed. Does not block. */
  public void requireAvailable() throws SQLException {
    SQLException failure = outage;
    if (failure != null) {
      throw new SQLException(failure.getMessage(), "08006", failure);
    }
  }

  @Override
  public void onConnectionCreation(Connection connection) {
    pooled.add(connection);
  }

  @Override
  public void beforeConnectionDestroy(Connection connection) {
    pooled.remove(connection);
  }

  private void run() {
    boolean wasConnected;
    do {
      wasConnected = false;
      try (Connection connection = connections.open()) {
        connection.setNetworkTimeout(Runnable::run, PROBE_TIMEOUT_MILLIS);
        do {
          connections.probe(connection);
          wasConnected = true;
          markAvailable();
        } while (!isClosedWithin(INTERVAL_MILLIS));
      } catch (SQLException e) {
        markUnavailable(e);
      }
      // Reconnect without delay the first time, because the server may be healthy and a proxy may
      // have closed only this connection.
    } while (!isClosedWithin(wasConnected ? 0 : INTERVAL_MILLIS));
  }

  private void markAvailable() {
    if (outage != null) {
      outage = null;
      LOG.info("the metadata DB is available again");
    }
  }

  private void markUnavailable(SQLException failure) {
    if (outage == null && closed.getCount() > 0) {
      LOG.atWarn()
          .addKeyValue("reason", failure.getMessage())
          .log("the metadata DB is unavailable");
    }
    outage = failure;
    // Abort in parallel, because MariaDB's driver first tries to reach the server to end a running
    // statement.
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      pooled.forEach(connection -> threads.execute(() -> abort(connection)));
    }
  }

  private static void abort(Connection connection) {
    try {
      // The pool evicts the aborted connection at its next validation.
      connection.abort(Runnable::run);
    } catch (SQLException e) {
      LOG.debug("a pooled connection to the metadata DB could not be aborted", e);
    }
  }

  private boolean isClosedWithin(long millis) {
    try {
      return closed.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
