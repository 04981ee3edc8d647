package dev.weir.meta.catalog;

import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.DropRecord;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.iceberg.MetadataFiles;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.InputFile;
import org.apache.iceberg.io.SupportsPrefixOperations;
import org.apache.iceberg.util.PropertyUtil;
import org.apache.iceberg.view.ViewMetadata;
import org.apache.iceberg.view.ViewMetadataParser;
import org.jspecify.annotations.Nullable;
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

  /** Extends a write to retain the files of a view that an earlier statement may have dropped. */
  static void cancelPurge(ConditionalWrite write, CatalogContext context, String uuid) {
    write.delete(StateKeys.droppedView(context.tenant(), uuid));
  }

  /** Purges the views whose retention has ended, unless another name still refers to them. */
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

  /**
   * Removes the record before the files, so that a registration earlier in the scan retains them.
   * The next scan retries a view only if the failure preceded the removal of its record.
   */
  private static void purge(MetaLog log, FileIO io, StateView.Entry entry, Set<String> live) {
    RelationRecord view = CatalogRecords.relationOf(entry);
    String last = view.getMetadataLocation();
    try {
      List<String> files = live.contains(view.getUuid()) ? List.of() : listFiles(last, io);
      ConditionalWrite.of(view.getDrop().getTenant())
          .requireUnchanged(
              entry.key(),
              entry.value().changedAt(),
              () -> new CommitFailedException("The dropped view was changed concurrently"))
          .delete(entry.key())
          .commit(log);
      if (files.isEmpty()) {
        LOG.info("retaining a dropped view that is in use or unreadable: metadata={}", last);
      }
      files.forEach(io::deleteFile);
    } catch (CommitFailedException purgedOrRegistered) {
      return;
    } catch (RuntimeException failure) {
      LOG.warn("cannot purge a dropped view: metadata={} cause={}", last, failure.toString());
    }
  }

  /** Lists the versions to delete. A table or another view may share their directory. */
  private static List<String> listFiles(String last, FileIO io) {
    ViewMetadata view = read(last, io);
    if (view == null
        || !PropertyUtil.propertyAsBoolean(view.properties(), TableProperties.GC_ENABLED, true)
        || !(io instanceof SupportsPrefixOperations store)) {
      return List.of();
    }
    return MetadataFiles.listVersions(store, last).stream()
        .filter(file -> read(file, io) instanceof ViewMetadata v && v.uuid().equals(view.uuid()))
        .toList();
  }

  /** Returns null if the file is missing, corrupt, or not the metadata of a view. */
  private static @Nullable ViewMetadata read(String location, FileIO io) {
    // This throws for a location of a moved data directory that has not been relocated yet.
    InputFile file = io.newInputFile(location);
    try {
      return ViewMetadataParser.read(file);
    } catch (RuntimeException unreadable) {
      if (StorageFailures.isUnavailable(unreadable)) {
        throw unreadable;
      }
      return null;
    }
  }
}
