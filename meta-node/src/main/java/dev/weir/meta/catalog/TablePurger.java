package dev.weir.meta.catalog;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.storage.iceberg.GuardedFileIO;
import dev.weir.storage.iceberg.LocationGuard;
import dev.weir.storage.iceberg.MetadataFileName;
import dev.weir.storage.iceberg.MetadataFiles;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.iceberg.CatalogUtil;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.exceptions.RuntimeIOException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.SupportsPrefixOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the files of dropped tables in the background, one table at a time. Pending purges are
 * recorded in the log entry that drops the table, so an unfinished purge is completed after a
 * restart or by another node. The same worker purges the {@link DroppedViews}. Thread-safe.
 */
public final class TablePurger implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TablePurger.class);
  private static final String NO_TENANT = "";

  /**
   * Interval between scans for pending purges. A scan finds the retained tables that have expired,
   * the purges that a stopped node left unfinished, and those that failed because the object store
   * was unavailable.
   */
  private static final Duration RESCAN_INTERVAL = Duration.ofMinutes(10);

  private final MetaLog log;
  private final FileIO io;
  private final Clock clock;
  private final PurgeExtension extension;
  private final PeriodicTask worker = PeriodicTask.every("meta-purge", RESCAN_INTERVAL, this::scan);

  private TablePurger(MetaLog log, FileIO io, Clock clock, PurgeExtension extension) {
    this.extension = extension;
    this.clock = clock;
    this.log = log;
    this.io = io;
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
    purges.worker.startNow();
    return purges;
  }

  /** Returns the time against which the retention of dropped tables is measured. */
  long nowMillis() {
    return clock.millis();
  }

  /** Signals that a table was dropped and its files should be deleted. */
  void tableDropped() {
    worker.wake();
  }

  /**
   * Triggers a scan for pending purges. Call it after tables were relocated, because dropped tables
   * that were unreadable may now be readable.
   */
  public void rescan() {
    worker.wake();
  }

  private void scan() {
    List<Runnable> steps =
        List.of(
            () -> RetainedTables.releaseExpired(log, nowMillis()),
            this::purgeAll,
            extension::deleteState,
            () -> DroppedViews.purgeExpired(log, io, nowMillis(), worker::isStopped));
    PeriodicTask.forEach(
        steps,
        step -> {
          if (!worker.isStopped()) {
            step.run();
          }
        });
  }

  private void purgeAll() {
    AtomicReference<@Nullable RuntimeException> last = new AtomicReference<>();
    RetainedTables.forEach(log, StateKeys.purges(), table -> purge(table).ifPresent(last::set));
    if (last.get() instanceof RuntimeException failure) {
      throw failure;
    }
  }

  /** Returns the failure, if any, after which the next scan retries this table. */
  private Optional<RuntimeException> purge(StateView.Entry table) {
    String metadata = "unknown";
    try {
      metadata = CatalogRecords.relationOf(table).getMetadataLocation();
      if (!worker.isStopped() && deleteFiles(metadata)) {
        ConditionalWrite.of(NO_TENANT).delete(table.key()).commit(log);
      }
      return Optional.empty();
    } catch (RuntimeException failure) {
      LOG.warn("cannot delete the files of a dropped table: metadata={}", metadata, failure);
      return Optional.of(failure);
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
    if (!table.propertyAsBoolean(TableProperties.GC_ENABLED, TableProperties.GC_ENABLED_DEFAULT)) {
      // Another catalog may use the files. Without the metadata, VACUUM would delete the data.
      LOG.warn("retaining the files of a table with gc.enabled=false: metadata={}", location);
      return true;
    }
    extension.deleteFiles(table.location());
    GuardedFileIO files = new LocationGuard(location, table.location()).restrictDeletes(io);
    files.deleteFiles(listUnlogged(table));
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

  /** Lists the earlier versions that {@link MetadataRetention} has left to VACUUM. */
  private List<String> listUnlogged(TableMetadata table) {
    if (table.previousFiles().isEmpty() || !(io instanceof SupportsPrefixOperations store)) {
      return List.of();
    }
    int firstLogged = MetadataFileName.versionOf(table.previousFiles().getFirst().file());
    return MetadataFiles.listVersions(store, table.metadataFileLocation()).stream()
        .filter(file -> MetadataFileName.versionOf(file) < firstLogged)
        .filter(file -> MetadataFiles.belongsTo(table, file, io))
        .toList();
  }

  /** Stops the worker. Unfinished purges are completed at the next start. */
  @Override
  public void close() {
    worker.closeAndWait();
  }
}
