package dev.weir.database;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.database.jdbc.DatabaseKind;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSourceListener;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.message.DbException;
import org.h2.mvstore.MVStore;
import org.h2.store.fs.FileUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open H2 database with its connection pool. Uses H2's engine classes, because JDBC does not
 * show a failed database: its connections remain valid, and its errors have various codes.
 * Thread-safe.
 */
final class H2Instance implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(H2Instance.class);
  private static final int COMMITS_PER_COMPACTION = 100;
  private static final int LIVE_PERCENT_MIN = 50;
  private static final int COMPACTION_BYTES = 256 << 10;
  private static final Duration OPENING_TIMEOUT = Duration.ofSeconds(30);

  private final AtomicLong commits = new AtomicLong();
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

  /** The pool's own thread, which opens every connection and ends with the pool. */
  private final AtomicReference<@Nullable Thread> opener = new AtomicReference<>();

  private final AgroalDataSource pool;
  private final Database engine;
  private final MVStore store;

  H2Instance(DatabaseConfig config, boolean readOnly) throws SQLException {
    pool =
        ConnectionPools.create(
            config,
            DatabaseKind.H2,
            readOnly ? Map.of("ACCESS_MODE_DATA", "r") : Map.of(),
            new AgroalDataSourceListener() {
              @Override
              public void onConnectionCreation(Connection connection) {
                opener.set(Thread.currentThread());
                connections.add(connection);
              }

              @Override
              public void onConnectionDestroy(Connection connection) {
                connections.remove(connection);
              }
            });
    try (Connection first = pool.getConnection()) {
      engine = session(first).getDatabase();
      store = engine.getStore().getMvStore();
    } catch (SQLException | RuntimeException e) {
      pool.close();
      throw e;
    }
    // Other sessions exist if this process already has the database open.
    if (!engine.isReadOnly() && engine.getSessionCount() == 1) {
      try {
        TemporaryLobs.discardAll(store);
      } catch (RuntimeException e) {
        close();
        throw DbException.toSQLException(e);
      }
    }
  }

  /** Returns whether the connection's transaction has changed or locked a row. */
  static boolean hasChanges(Connection connection) throws SQLException {
    return session(connection).hasPendingTransaction();
  }

  /**
   * Rolls back without JDBC, which runs a ROLLBACK statement. On a failed database, that statement
   * releases its version of the store twice, and later statements then spin forever.
   */
  void rollBack(Connection connection) throws SQLException {
    try {
      SessionLocal session = session(connection);
      session.lock();
      try {
        session.rollback();
      } finally {
        session.unlock();
      }
    } catch (RuntimeException e) {
      if (isClosed()) {
        // After a failed read, the file is still open, and the pool's reset would commit the work.
        store.closeImmediately();
      }
      throw DbException.toSQLException(e);
    }
  }

  private static SessionLocal session(Connection connection) throws SQLException {
    return (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
  }

  AgroalDataSource pool() {
    return pool;
  }

  /**
   * Counts a commit, and periodically rewrites the live pages of sparse chunks, so that their space
   * can be reused. H2 does this in a background thread, which {@code WRITE_DELAY=0} disables. The
   * next commit stores the pages. A failure is only logged: the caller's commit has succeeded.
   */
  void compactAfterCommit() {
    if (commits.incrementAndGet() % COMMITS_PER_COMPACTION != 0) {
      return;
    }
    try {
      // The caller can be interrupted, and H2 closes the file after any failure of a compaction.
      CompletableFuture.runAsync(
              () -> store.compact(LIVE_PERCENT_MIN, COMPACTION_BYTES),
              Thread.ofPlatform().name("compact-metadata-db")::start)
          .join();
    } catch (CompletionException e) {
      LOG.warn("cannot compact the metadata DB", e.getCause());
    }
  }

  /** Returns whether H2 has failed or has closed the file. A failed write causes both. */
  boolean isClosed() {
    return store.getPanicException() != null || store.isClosed();
  }

  boolean isReadOnly() {
    return engine.isReadOnly();
  }

  /** Returns the free bytes of the database's disk, without limit for a database in memory. */
  long freeBytes() {
    String path = engine.getDatabasePath();
    return path == null
        ? Long.MAX_VALUE
        : Path.of(FileUtils.unwrap(path)).getParent().toFile().getUsableSpace();
  }

  /**
   * Closes every connection before it returns, including those that the pool is opening or closing
   * in the background. A session of a failed database unregisters the file's name in H2, which
   * would otherwise detach the next instance. Idempotent.
   */
  @Override
  public void close() {
    pool.close();
    awaitOpener();
    connections.forEach(H2Instance::closeFailed);
    if (engine.isClosing()) {
      // After a failure, H2 can leave the file locked and its cleanup thread running.
      store.closeImmediately();
      engine.getLobStorage().close();
    }
  }

  private void awaitOpener() {
    Thread thread = opener.get();
    try {
      if (thread != null && !thread.join(OPENING_TIMEOUT)) {
        LOG.warn("a connection to the closed metadata DB is still being opened");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void closeFailed(Connection connection) {
    try {
      connection.close();
    } catch (SQLException e) {
      LOG.debug("a connection to the failed metadata DB was closed with an error", e);
    }
  }
}
