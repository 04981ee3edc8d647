package dev.weir.meta.service;

import dev.weir.contracts.task.PeriodicTask;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.RecordParser;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
  private static final Duration SCAN_INTERVAL = Duration.ofSeconds(30);
  private static final int RECORDS_PAGE = 100;
  private static final int OBJECTS_PAGE = 1_000;

  private final MetaLog log;
  private final ObjectStore store;
  private final Clock clock;
  private final PeriodicTask worker = PeriodicTask.every("meta-scopes", SCAN_INTERVAL, this::clean);
  private long scannedMillis;

  private ScopeCleaner(MetaLog log, ObjectStore store, Clock clock) {
    this.log = log;
    this.store = store;
    this.clock = clock;
    this.scannedMillis = clock.millis();
  }

  /** Starts the worker. */
  public static ScopeCleaner start(MetaLog log, ObjectStore store, Clock clock) {
    ScopeCleaner cleaner = new ScopeCleaner(log, store, clock);
    cleaner.worker.start();
    return cleaner;
  }

  /** Signals that folders were discarded. */
  void wake() {
    worker.wake();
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

  private void clean() {
    List<Runnable> steps = new ArrayList<>();
    // Wakeups do not make the scans for expiry more frequent. The clock may have been set back.
    if (Math.abs(clock.millis() - scannedMillis) >= SCAN_INTERVAL.toMillis()) {
      scannedMillis = clock.millis();
      steps.add(() -> forEach(StateKeys.sqlTransactions(), this::expireTransaction));
      steps.add(() -> forEach(StateKeys.sessions(), this::expireSession));
    }
    steps.add(() -> forEach(StateKeys.discardedFolders(), this::deleteFolder));
    PeriodicTask.forEach(steps, Runnable::run);
  }

  /** Visits the records under a prefix. After a failure, the next scan visits the rest. */
  private void forEach(byte[] prefix, Consumer<StateView.Entry> visitor) {
    byte[] after = {};
    while (!worker.isStopped()) {
      byte[] from = after;
      List<StateView.Entry> page = log.read(view -> view.scan(prefix, from, RECORDS_PAGE));
      page.forEach(visitor);
      if (page.size() < RECORDS_PAGE) {
        return;
      }
      after = page.getLast().key();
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
    worker.closeAndWait();
  }
}
