package dev.weir.meta.catalog;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.DropRecord;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.MetadataFiles;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.zip.ZipException;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.NotFoundException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.SupportsPrefixOperations;
import org.apache.iceberg.view.ViewMetadata;
import org.apache.iceberg.view.ViewMetadataParser;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The records of dropped views whose metadata files have not been deleted yet. Stateless. */
final class DroppedViews {
  private static final Logger LOG = LoggerFactory.getLogger(DroppedViews.class);

  /** A running backup or a catalog that is recovered to an earlier state still needs the files. */
  private static final Duration RETENTION = Duration.ofHours(72);

  private DroppedViews() {}

  /** Extends a write that removes a view's name to purge the view after the retention. */
  static void schedulePurge(ConditionalWrite write, CatalogContext context, RelationRecord view) {
    DropRecord.Builder drop =
        DropRecord.newBuilder()
            .setTenant(context.tenant())
            .setExpiresMillis(context.purges().nowMillis() + RETENTION.toMillis());
    write.put(
        StateKeys.droppedView(context.tenant(), view.getUuid()),
        view.toBuilder().clearFormerNames().setDrop(drop).build());
  }

  /** Purges the views whose retention has ended. One that was registered again keeps its files. */
  static void purgeExpired(MetaLog log, FileIO io, long nowMillis, BooleanSupplier stopped) {
    Map<String, Set<String>> live = new HashMap<>();
    RetainedTables.forEach(
        log,
        StateKeys.droppedViews(),
        entry -> {
          DropRecord drop = CatalogRecords.relationOf(entry).getDrop();
          if (drop.getExpiresMillis() <= nowMillis && !stopped.getAsBoolean()) {
            purge(
                log,
                io,
                entry,
                live.computeIfAbsent(drop.getTenant(), t -> RetainedTables.liveUuids(log, t)));
          }
        });
  }

  /** An outage ends the scan. After any other failure, the next scan retries this view. */
  private static void purge(MetaLog log, FileIO io, StateView.Entry entry, Set<String> live) {
    RelationRecord view = CatalogRecords.relationOf(entry);
    try {
      if (!live.contains(view.getUuid())) {
        deleteFiles(view.getMetadataLocation(), io);
      }
    } catch (RuntimeException failure) {
      if (StorageFailures.isUnavailable(failure)) {
        throw failure;
      }
      LOG.warn(
          "cannot delete the files of a dropped view: metadata={} cause={}",
          view.getMetadataLocation(),
          failure.toString());
      return;
    }
    ConditionalWrite.of(view.getDrop().getTenant()).delete(entry.key()).commit(log);
  }

  /** Deletes the last version last, so that a retry can still identify the others. */
  private static void deleteFiles(String last, FileIO io) {
    ViewMetadata view;
    try {
      view = ViewMetadataParser.read(io.newInputFile(last));
    } catch (NotFoundException done) {
      return;
    } catch (UncheckedIOException unreadable) {
      if (unreadable.getCause() instanceof JsonProcessingException
          || unreadable.getCause() instanceof ZipException) {
        LOG.warn("retaining the files of a dropped view with corrupt metadata: metadata={}", last);
        return;
      }
      throw unreadable;
    }
    if (!Boolean.parseBoolean(view.properties().getOrDefault(TableProperties.GC_ENABLED, "true"))) {
      return;
    }
    if (io instanceof SupportsPrefixOperations store) {
      MetadataFiles.listVersions(store, last).stream()
          .filter(file -> !file.equals(last) && belongsTo(view, file, io))
          .forEach(io::deleteFile);
    }
    io.deleteFile(last);
  }

  /** A table or another view may share the directory. */
  private static boolean belongsTo(ViewMetadata view, String file, FileIO io) {
    try {
      return view.uuid().equals(ViewMetadataParser.read(io.newInputFile(file)).uuid());
    } catch (RuntimeException unreadable) {
      if (StorageFailures.isUnavailable(unreadable)) {
        throw unreadable;
      }
      return false;
    }
  }
}
