package dev.weir.meta.service;

import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.DiscardedFolderRecord;
import dev.weir.meta.state.v1.SqlTransactionRecord;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes expired transactions and temporary tables in the background, and deletes the folders that
 * ended transactions and dropped temporary tables leave behind. Every member runs it; each step is
 * conditional or idempotent. Thread-safe.
 */
public final class ScopeCleaner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ScopeCleaner.class);
  private static final String NO_TENANT = "";
  private static final long SCAN_SECONDS = 30;
  private static final int RECORDS_PAGE = 100;
  private static final int OBJECTS_PAGE = 1_000;

  private final MetaLog log;
  private final ObjectStore store;
  private final Clock clock;
  private final Semaphore wakeups = new Semaphore(0);
  private final Thread worker;

  private ScopeCleaner(MetaLog log, ObjectStore store, Clock clock) {
    this.log = log;
    this.store = store;
    this.clock = clock;
    this.worker = Thread.ofPlatform().daemon().name("meta-scopes").unstarted(this::run);
  }

  /** Starts the worker. */
  public static ScopeCleaner start(MetaLog log, ObjectStore store, Clock clock) {
    ScopeCleaner cleaner = new ScopeCleaner(log, store, clock);
    cleaner.worker.start();
    return cleaner;
  }

  /** Signals that folders were discarded. */
  void wake() {
    wakeups.release();
  }

  /**
   * Ends a transaction without publishing its changes.
   *
   * @param expiredAt a transaction that expires after this time is left open
   * @return whether this call ended it
   */
  boolean rollBack(byte[] key, long expiredAt) {
    return WriteConflictException.retry(
        "the transaction",
        () -> {
          Versioned<byte[]> stored = log.read(view -> view.find(key));
          if (stored == null) {
            return false;
          }
          SqlTransactionRecord record =
              RecordParser.parse(stored.value(), SqlTransactionRecord.parser());
          if (record.getExpiresMillis() > expiredAt) {
            return false;
          }
          DiscardedFolders discarded = new DiscardedFolders();
          discarded.addRolledBack(record);
          ConditionalWrite write = ConditionalWrite.of(NO_TENANT);
          discarded.saveTo(write);
          WriteConflictException.requireUnchanged(write, key, stored)
              .delete(key)
              .delete(StateKeys.notesOf(key))
              .commit(log);
          if (!discarded.isEmpty()) {
            wake();
          }
          return true;
        });
  }

  private void run() {
    long scanned = clock.millis();
    try {
      while (true) {
        boolean woken = wakeups.tryAcquire(SCAN_SECONDS, TimeUnit.SECONDS);
        wakeups.drainPermits();
        if (!woken || clock.millis() - scanned > TimeUnit.SECONDS.toMillis(SCAN_SECONDS)) {
          scanned = clock.millis();
          forEach(StateKeys.sqlTransactions(), this::expireTransaction);
          forEach(StateKeys.sessions(), this::expireSession);
        }
        forEach(StateKeys.discardedFolders(), this::deleteFolder);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** Visits the records under a prefix. After a failure, the next scan visits the rest. */
  private void forEach(byte[] prefix, Consumer<StateView.Entry> visitor) {
    byte[] after = {};
    try {
      while (!worker.isInterrupted()) {
        byte[] from = after;
        List<StateView.Entry> page = log.read(view -> view.scan(prefix, from, RECORDS_PAGE));
        page.forEach(visitor);
        if (page.size() < RECORDS_PAGE) {
          return;
        }
        after = page.getLast().key();
      }
    } catch (RuntimeException failure) {
      LOG.info("cleanup of transactions and sessions is postponed: reason={}", failure.toString());
    }
  }

  private void expireTransaction(StateView.Entry entry) {
    long now = clock.millis();
    if (RecordParser.parse(entry, SqlTransactionRecord.parser()).getExpiresMillis() <= now) {
      rollBack(entry.key(), now);
    }
  }

  private void expireSession(StateView.Entry entry) {
    DiscardedFolders discarded = new DiscardedFolders();
    ConditionalWrite write = ConditionalWrite.of(NO_TENANT);
    if (new TemporaryTables(entry.key(), entry.value(), clock.millis(), discarded).saveTo(write)) {
      discarded.saveTo(write);
      try {
        write.commit(log);
      } catch (WriteConflictException expected) {
        // Another member, or a statement of the session, has applied the expiry.
      }
    }
  }

  private void deleteFolder(StateView.Entry entry) {
    String location = RecordParser.parse(entry, DiscardedFolderRecord.parser()).getLocation();
    try {
      String prefix = store.keyOf(location) + "/";
      List<ObjectInfo> page;
      do {
        page = store.list(prefix, "", OBJECTS_PAGE);
        store.delete(page.stream().map(ObjectInfo::key).toList());
      } while (page.size() == OBJECTS_PAGE);
    } catch (IllegalArgumentException moved) {
      LOG.warn("cannot delete a folder outside the object store: location={}", location);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    ConditionalWrite.of(NO_TENANT).delete(entry.key()).commit(log);
  }

  /** Stops the worker. Unfinished work is completed after the next start. */
  @Override
  public void close() {
    worker.interrupt();
    try {
      worker.join();
    } catch (InterruptedException again) {
      Thread.currentThread().interrupt();
    }
  }
}
