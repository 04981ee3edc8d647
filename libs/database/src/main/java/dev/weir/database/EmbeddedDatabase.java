package dev.weir.database;

import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase.Work;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The embedded H2 database, which recovers from a full disk. H2 closes its file after a failed
 * write, so the next transaction reopens it: read-only while the disk is full, and writable again
 * once there is space. Opening recovers the stored commits, as after a killed process. Thread-safe.
 */
final class EmbeddedDatabase implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedDatabase.class);
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(30);

  /** The pause between attempts to open a file for writing that fails despite free space. */
  private static final Duration WRITABLE_RETRY_DELAY = Duration.ofSeconds(5);

  private static final int ATTEMPTS_MAX = 3;

  private final DatabaseConfig config;

  /** Transactions share this lock, and reopening holds it exclusively. */
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

  private final Lock writers = new ReentrantLock(true);

  private volatile H2Instance instance;
  private volatile long writableRetryNanos = System.nanoTime();
  private volatile boolean closed;

  EmbeddedDatabase(DatabaseConfig config) throws SQLException {
    this.config = config;
    this.instance = new H2Instance(config, false);
  }

  /**
   * Returns the current pool. Its connections fail when the database is reopened, and take no
   * {@link WriterPermit}.
   */
  DataSource pool() {
    return instance.pool();
  }

  /**
   * Runs a transaction. If the database fails meanwhile, the work runs again, unless it was
   * committing changes: H2 may have stored those.
   */
  <T> T transact(Work<T> work) throws SQLException {
    for (int attempt = 1; ; attempt++) {
      reopenIfNeeded();
      AtomicBoolean committingChanges = new AtomicBoolean();
      lock.readLock().lock();
      H2Instance used = instance;
      try (WriterPermit permit = new WriterPermit(writers);
          Connection connection = used.pool().getConnection()) {
        T committed =
            Transactions.run(
                permit.guard(connection),
                open -> {
                  T result = work.run(open);
                  committingChanges.set(H2Instance.hasChanges(open));
                  return result;
                },
                () -> {
                  // H2 stores all pending changes after a rollback, even a reader's.
                  permit.acquire();
                  used.rollBack(connection);
                });
        if (committingChanges.get()) {
          used.compactAfterCommit();
        }
        return committed;
      } catch (SQLException e) {
        boolean refused = e.getErrorCode() == org.h2.api.ErrorCode.DATABASE_IS_READ_ONLY;
        if (refused && !hasSpace(used)) {
          throw diskFull("Nothing was changed.", e);
        }
        if (!needsReopening() || !(refused || used.isClosed())) {
          throw e;
        }
        if (committingChanges.get() && !hasSpace(used)) {
          throw diskFull("The change may not have been stored.", e);
        }
        if (committingChanges.get() || attempt == ATTEMPTS_MAX) {
          throw e;
        }
      } finally {
        lock.readLock().unlock();
      }
    }
  }

  private static WeirException diskFull(String outcome, SQLException cause) {
    return new WeirException(
        ErrorCode.DISK_FULL,
        "The metadata database cannot write: the disk is full. " + outcome,
        "Free up at least %d MiB on the disk of the data directory, and try again."
            .formatted(MetadataDatabase.DISK_RESERVE_BYTES >> 20),
        cause);
  }

  private static boolean hasSpace(H2Instance instance) {
    return instance.freeBytes() >= MetadataDatabase.DISK_RESERVE_BYTES;
  }

  private boolean needsReopening() {
    H2Instance current = instance;
    return !closed
        && (current.isClosed()
            || (current.isReadOnly()
                && System.nanoTime() - writableRetryNanos >= 0
                && hasSpace(current)));
  }

  private void reopenIfNeeded() throws SQLException {
    // A nested transaction would wait for its own thread.
    if (!needsReopening() || lock.getReadHoldCount() > 0) {
      return;
    }
    try {
      if (!lock.writeLock().tryLock(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new SQLException("it cannot be reopened while earlier transactions are running");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("the wait for it to be reopened was interrupted", e);
    }
    try {
      reopen();
    } finally {
      lock.writeLock().unlock();
    }
  }

  private synchronized void reopen() throws SQLException {
    if (!needsReopening()) {
      return;
    }
    instance.close();
    boolean writable = hasSpace(instance);
    instance = writable ? openWritableOrReadOnly() : new H2Instance(config, true);
    if (writable && instance.isReadOnly()) {
      writableRetryNanos = System.nanoTime() + WRITABLE_RETRY_DELAY.toNanos();
    }
    LOG.atWarn()
        .addKeyValue("readOnly", instance.isReadOnly())
        .addKeyValue("freeBytes", instance.freeBytes())
        .log("reopened the metadata DB after a failed write");
  }

  private H2Instance openWritableOrReadOnly() throws SQLException {
    try {
      return new H2Instance(config, false);
    } catch (SQLException e) {
      LOG.warn("cannot reopen the metadata DB for writing", e);
      return new H2Instance(config, true);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    instance.close();
  }
}
