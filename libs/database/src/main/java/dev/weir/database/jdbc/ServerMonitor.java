package dev.weir.database.jdbc;

import dev.weir.contracts.task.PeriodicTask;
import io.agroal.api.AgroalDataSourceListener;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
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
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int PROBE_TIMEOUT_MILLIS = 5_000;

  private final ServerConnections connections;
  private final Set<Connection> pooled = ConcurrentHashMap.newKeySet();
  private final PeriodicTask probes = PeriodicTask.every("database-monitor", INTERVAL, this::probe);
  private volatile @Nullable SQLException outage;

  /** Confined to the thread of the probes. */
  private @Nullable Connection own;

  public ServerMonitor(ServerConnections connections) {
    this.connections = connections;
  }

  public void start() {
    probes.startNow();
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

  private void probe() throws SQLException {
    boolean wasConnected = own != null;
    try {
      if (own == null) {
        own = connections.open();
        own.setNetworkTimeout(Runnable::run, PROBE_TIMEOUT_MILLIS);
      }
      connections.probe(own);
      outage = null;
    } catch (SQLException e) {
      disconnect();
      markUnavailable(e);
      if (wasConnected) {
        // Reconnect without delay the first time, because the server may be healthy and a proxy may
        // have closed only this connection.
        probes.wake();
      }
      throw e;
    }
  }

  private void disconnect() {
    try (Connection unused = own) {
      own = null;
    } catch (SQLException e) {
      LOG.debug("cannot close the connection that monitors the metadata DB", e);
    }
  }

  private void markUnavailable(SQLException failure) {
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

  @Override
  public void close() {
    var unused = probes.stopThen(this::disconnect);
  }
}
