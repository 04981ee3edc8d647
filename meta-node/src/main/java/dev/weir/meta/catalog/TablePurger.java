package dev.weir.meta.catalog;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.storage.iceberg.GuardedFileIO;
import dev.weir.storage.iceberg.LocationGuard;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.iceberg.CatalogUtil;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.exceptions.RuntimeIOException;
import org.apache.iceberg.io.FileIO;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the files of dropped tables in the background, one table at a time. Pending purges are
 * recorded in the log entry that drops the table, so an unfinished purge is completed after a
 * restart or by another node. Thread-safe.
 */
public final class TablePurger implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TablePurger.class);
  private static final String NO_TENANT = "";
  private static final int PAGE = 100;

  /**
   * Interval between scans for pending purges. A scan finds the retained tables that have expired,
   * the purges that a stopped node left unfinished, and those that failed because the object store
   * was unavailable.
   */
  private static final long RESCAN_MINUTES = 10;

  private final MetaLog log;
  private final FileIO io;
  private final Clock clock;
  private final PurgeExtension extension;

  /** Wakes the worker. The initial permit triggers a scan at startup. */
  private final Semaphore wakeups = new Semaphore(1);

  private final Thread worker;

  private TablePurger(MetaLog log, FileIO io, Clock clock, PurgeExtension extension) {
    this.extension = extension;
    this.clock = clock;
    this.log = log;
    this.io = io;
    this.worker = Thread.ofPlatform().daemon().name("meta-purge").unstarted(this::run);
  }

  /** Starts the worker, which first completes any purges left from earlier runs. */
  public static TablePurger start(MetaLog log, FileIO io) {
    return start(log, io, Clock.systemUTC());
  }

  /**
   * Like {@link #start(MetaLog, FileIO)}, with a custom clock for the retention of dropped tables.
   */
  public static TablePurger start(MetaLog log, FileIO io, Clock clock) {
    return start(log, io, clock, PurgeExtension.NONE);
  }

  /** Also deletes the parts of tables that {@code extension} knows. */
  public static TablePurger start(MetaLog log, FileIO io, Clock clock, PurgeExtension extension) {
    TablePurger purges = new TablePurger(log, io, clock, extension);
    purges.worker.start();
    return purges;
  }

  /** Returns the time against which the retention of dropped tables is measured. */
  long nowMillis() {
    return clock.millis();
  }

  /** Signals that a table was dropped and its files should be deleted. */
  void tableDropped() {
    wakeups.release();
  }

  /**
   * Triggers a scan for pending purges. Call it after tables were relocated, because dropped tables
   * that were unreadable may now be readable.
   */
  public void rescan() {
    wakeups.release();
  }

  private void run() {
    try {
      while (true) {
        boolean unused = wakeups.tryAcquire(RESCAN_MINUTES, TimeUnit.MINUTES);
        wakeups.drainPermits();
        releaseExpired();
        purgeAll();
        deleteState();
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void releaseExpired() {
    try {
      RetainedTables.releaseExpired(log, nowMillis());
    } catch (WeirException failure) {
      LOG.info(
          "cannot end the retention of dropped tables, will retry: reason={}",
          failure.getMessage());
    }
  }

  private void deleteState() {
    try {
      extension.deleteState();
    } catch (WeirException failure) {
      LOG.info(
          "cannot delete the state of purged tables, will retry: reason={}", failure.getMessage());
    }
  }

  private void purgeAll() throws InterruptedException {
    byte[] after = new byte[0];
    while (true) {
      byte[] from = after;
      List<StateView.Entry> pending;
      try {
        pending = log.read(view -> List.copyOf(view.scan(StateKeys.purges(), from, PAGE)));
      } catch (WeirException failure) {
        LOG.info(
            "cannot list the dropped tables, so deleting their files is postponed: reason={}",
            failure.getMessage());
        return;
      }
      if (pending.isEmpty()) {
        return;
      }
      for (StateView.Entry table : pending) {
        if (worker.isInterrupted()) {
          throw new InterruptedException();
        }
        purge(table);
      }
      after = pending.getLast().key();
    }
  }

  private void purge(StateView.Entry table) {
    String metadata = CatalogRecords.relationOf(table).getMetadataLocation();
    try {
      if (deleteFiles(metadata)) {
        ConditionalWrite.of(NO_TENANT).delete(table.key()).commit(log);
      }
    } catch (RuntimeException failure) {
      // The next scan retries this table.
      LOG.warn(
          "cannot delete the files of a dropped table, will retry: metadata={}", metadata, failure);
    }
  }

  /**
   * Deletes a table's remaining files and returns whether the purge is finished. Metadata is
   * deleted last, so that a retry can still find the other files.
   */
  private boolean deleteFiles(String location) {
    TableMetadata table;
    try {
      table = TableMetadataParser.read(io, location);
    } catch (NotFoundException done) {
      return true;
    } catch (RuntimeIOException unreadable) {
      if (unreadable.getCause() instanceof JsonProcessingException) {
        LOG.warn(
            "cannot purge a table with corrupt metadata, so its files stay in the "
                + "object store: metadata={}",
            location);
        return true;
      }
      throw unreadable;
    }
    if (table.propertyAsBoolean(TableProperties.GC_ENABLED, TableProperties.GC_ENABLED_DEFAULT)) {
      extension.deleteFiles(table.location());
    }
    GuardedFileIO files = new LocationGuard(location, table.location()).restrictDeletes(io);
    try {
      CatalogUtil.dropTableData(files, table);
    } catch (NotFoundException interrupted) {
      // A missing manifest means that an earlier purge was interrupted. Manifests are deleted after
      // data files, so only the metadata files remain to be deleted.
      files.deleteFiles(
          table.previousFiles().stream().map(TableMetadata.MetadataLogEntry::file).toList());
      files.deleteFile(location);
    }
    return !files.hasFailed();
  }

  /** Stops the worker. Unfinished purges are completed at the next start. */
  @Override
  public void close() {
    worker.interrupt();
    boolean interrupted = false;
    while (worker.isAlive()) {
      try {
        worker.join();
      } catch (InterruptedException again) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
