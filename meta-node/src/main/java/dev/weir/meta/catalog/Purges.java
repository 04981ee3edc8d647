package dev.weir.meta.catalog;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.Keys;
import dev.weir.meta.state.StateView;
import dev.weir.storage.iceberg.GuardedFileIO;
import dev.weir.storage.iceberg.LocationGuard;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.iceberg.CatalogUtil;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.exceptions.RuntimeIOException;
import org.apache.iceberg.io.FileIO;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the files of dropped tables, one table after the other, while nobody waits for it. Which
 * tables are left is in the log, in the very entry that dropped them: what a node did not finish is
 * finished by the next start, or by another node of the group. Thread-safe.
 */
public final class Purges implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Purges.class);
  private static final String NO_TENANT = "";
  private static final int PAGE = 100;

  /** For tables of nodes that are gone, and for those whose store did not answer. */
  private static final long LOOK_AGAIN_MINUTES = 10;

  private final MetaLog log;
  private final FileIO io;

  /** The start is the first reason to look. */
  private final Semaphore reasons = new Semaphore(1);

  private final Thread worker;

  private Purges(MetaLog log, FileIO io) {
    this.log = log;
    this.io = io;
    this.worker = Thread.ofPlatform().daemon().name("meta-purge").unstarted(this::run);
  }

  /** Begins with what is left of earlier starts. */
  public static Purges start(MetaLog log, FileIO io) {
    Purges purges = new Purges(log, io);
    purges.worker.start();
    return purges;
  }

  /** A table was dropped whose files are to go. */
  void tableDropped() {
    reasons.release();
  }

  /** Locations have become true that were not. */
  public void lookAgain() {
    reasons.release();
  }

  private void run() {
    try {
      while (true) {
        boolean unused = reasons.tryAcquire(LOOK_AGAIN_MINUTES, TimeUnit.MINUTES);
        reasons.drainPermits();
        purgeAll();
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void purgeAll() throws InterruptedException {
    byte[] after = new byte[0];
    while (true) {
      byte[] from = after;
      List<StateView.Entry> left;
      try {
        left = log.read(view -> List.copyOf(view.scan(Keys.purges(), from, PAGE)));
      } catch (WeirException notNow) {
        LOG.info("purge waits reason={}", notNow.getMessage());
        return;
      }
      if (left.isEmpty()) {
        return;
      }
      for (StateView.Entry table : left) {
        if (worker.isInterrupted()) {
          throw new InterruptedException();
        }
        purge(table);
      }
      after = left.getLast().key();
    }
  }

  private void purge(StateView.Entry table) {
    String metadata = CatalogRecords.relationOf(table).getMetadataLocation();
    try {
      if (isPurged(metadata)) {
        ConditionalWrite.of(NO_TENANT).delete(table.key()).commit(log);
      }
    } catch (RuntimeException notNow) {
      // The next look begins where this one ended.
      LOG.warn("purge failed metadata={}", metadata, notNow);
    }
  }

  /**
   * Deletes what is there of a table; its metadata last, so that the rest can be found until then.
   */
  private boolean isPurged(String location) {
    TableMetadata table;
    try {
      table = TableMetadataParser.read(io, location);
    } catch (NotFoundException done) {
      return true;
    } catch (RuntimeIOException unreadable) {
      if (unreadable.getCause() instanceof JsonProcessingException) {
        LOG.warn("purge impossible: the metadata is damaged, the files stay metadata={}", location);
        return true;
      }
      throw unreadable;
    }
    GuardedFileIO files = new LocationGuard(location, table.location()).restrictDeletes(io);
    try {
      CatalogUtil.dropTableData(files, table);
    } catch (NotFoundException interrupted) {
      // Lists of files go after the files: nothing but metadata was left.
      files.deleteFiles(
          table.previousFiles().stream().map(TableMetadata.MetadataLogEntry::file).toList());
      files.deleteFile(location);
    }
    return !files.hasFailed();
  }

  /** What is not deleted yet is left to the next start. */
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
