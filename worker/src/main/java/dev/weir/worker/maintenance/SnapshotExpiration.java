package dev.weir.worker.maintenance;

import dev.weir.storage.iceberg.LocationGuard;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.StreamSupport;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.util.PropertyUtil;

/**
 * Finds and expires snapshots that are older than a table's retention period. A snapshot that was
 * current within the last 24 hours is never expired, because a running query may still read it.
 */
final class SnapshotExpiration {
  /** How long a replaced snapshot may still be in use, which is the maximum duration of a query. */
  private static final Duration IN_USE = Duration.ofHours(24);

  private SnapshotExpiration() {}

  /** Returns the time in epoch milliseconds before which snapshots may be expired. */
  static long cutoffMillis(Table table, Instant now) {
    long age =
        PropertyUtil.propertyAsLong(
            table.properties(),
            TableProperties.MAX_SNAPSHOT_AGE_MS,
            TableProperties.MAX_SNAPSHOT_AGE_MS_DEFAULT);
    long dayAgo = now.minus(IN_USE).toEpochMilli();
    long currentThen =
        snapshots(table).stream()
            .mapToLong(Snapshot::timestampMillis)
            .filter(committed -> committed <= dayAgo)
            .max()
            .orElse(0);
    return Math.min(now.toEpochMilli() - age, currentThen);
  }

  /**
   * Counts the snapshots that would be expired. The count comes from Iceberg, because tags and
   * branches can retain old snapshots. Returns zero if the table has no retention period, or if
   * {@code gc.enabled=false} forbids expiration.
   */
  static long count(Table table, Instant now) {
    boolean gcEnabled =
        PropertyUtil.propertyAsBoolean(
            table.properties(), TableProperties.GC_ENABLED, TableProperties.GC_ENABLED_DEFAULT);
    if (!gcEnabled || !table.properties().containsKey(TableProperties.MAX_SNAPSHOT_AGE_MS)) {
      return 0;
    }
    long cutoff = cutoffMillis(table, now);
    return table.expireSnapshots().expireOlderThan(cutoff).apply().size()
        + (isThinningStartBefore(table, cutoff) ? 1 : 0);
  }

  private static boolean isThinningStartBefore(Table table, long cutoffMillis) {
    Snapshot start = table.snapshot(ThinnedHistory.TAG);
    return start != null && start.timestampMillis() < cutoffMillis;
  }

  /**
   * Moves the tag of a thinned history to the oldest snapshot that stays, so that it retains none.
   */
  private static void moveThinningStart(Table table, long cutoffMillis) {
    if (isThinningStartBefore(table, cutoffMillis)) {
      long oldest =
          snapshots(table).stream()
              .filter(snapshot -> snapshot.timestampMillis() >= cutoffMillis)
              .min(Comparator.comparingLong(Snapshot::sequenceNumber))
              .orElseThrow()
              .snapshotId();
      table.manageSnapshots().replaceTag(ThinnedHistory.TAG, oldest).commit();
    }
  }

  /**
   * Expires the old snapshots and deletes the files that no remaining snapshot references. Only
   * files that belong to this table are deleted.
   */
  static void expire(Table table, Instant now) {
    moveThinningStart(table, cutoffMillis(table, now));
    Queue<String> unreferenced = new ConcurrentLinkedQueue<>();
    table
        .expireSnapshots()
        .expireOlderThan(cutoffMillis(table, now))
        .deleteWith(unreferenced::add)
        .commit();
    LocationGuard.of(table).restrictDeletes(table.io()).deleteFiles(unreferenced);
  }

  private static List<Snapshot> snapshots(Table table) {
    return StreamSupport.stream(table.snapshots().spliterator(), false).toList();
  }
}
