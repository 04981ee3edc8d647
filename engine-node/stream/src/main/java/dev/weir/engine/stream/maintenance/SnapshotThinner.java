package dev.weir.engine.stream.maintenance;

import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ListTransactionSnapshotsRequest;
import dev.weir.engine.stream.maintenance.ThinningPolicy.Holds;
import dev.weir.storage.iceberg.ManifestMerging;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.TableProperties;

/**
 * Removes the snapshots that the {@link ThinningPolicy} selects, and queues their files for
 * deletion. It reads only metadata, so it runs in the gateway. Thread-safe.
 */
final class SnapshotThinner {
  /** The number of snapshots from which a table is thinned. Earlier snapshots are not removed. */
  private static final int START_SNAPSHOTS_MIN = 16;

  /** Maximum number of snapshots that one commit removes. */
  private static final int REMOVED_MAX = 1_000;

  private final MaintenanceConfig config;
  private final MetaServiceCalls meta;
  private final StatementHolds holds;
  private final DelayedDeletions deletions;

  SnapshotThinner(
      MaintenanceConfig config,
      MetaServiceCalls meta,
      StatementHolds holds,
      DelayedDeletions deletions) {
    this.config = config;
    this.meta = meta;
    this.holds = holds;
    this.deletions = deletions;
  }

  /**
   * Thins a freshly loaded table, unless it has {@code snapshot_thinning=false}, {@code
   * gc.enabled=false} or format version 1.
   */
  void thin(Table table, Instant now) throws IOException {
    TableOperations operations = ((HasTableOperations) table).operations();
    TableMetadata before = operations.current();
    Snapshot current = before.currentSnapshot();
    if (current == null
        || before.formatVersion() < 2
        || !before.propertyAsBoolean(TableProperties.GC_ENABLED, true)) {
      return;
    }
    if (ThinnedHistory.start(before).isEmpty()) {
      if (before.snapshots().size() >= Math.min(START_SNAPSHOTS_MIN, config.snapshotsMin())) {
        SnapshotRef tag = SnapshotRef.tagBuilder(current.snapshotId()).build();
        operations.commit(
            before, TableMetadata.buildFrom(before).setRef(ThinnedHistory.TAG, tag).build());
      }
      return;
    }
    // The tag is set even then, because the worker recognizes a streamed table by it.
    if (!before.propertyAsBoolean(ThinnedHistory.ENABLED, true)) {
      return;
    }
    ThinningPolicy policy = new ThinningPolicy(config);
    if (policy.select(before, new Holds(Set.of(), new TreeSet<>()), now).isEmpty()) {
      return;
    }
    List<Snapshot> removed =
        policy.select(before, loadHolds(before, now), now).stream().limit(REMOVED_MAX).toList();
    if (removed.isEmpty()) {
      return;
    }
    List<Long> ids = removed.stream().map(Snapshot::snapshotId).toList();
    operations.commit(
        before,
        TableMetadata.buildFrom(before)
            .removeSnapshots(ids)
            .setProperties(ManifestMerging.forThinnedHistory(before.properties()))
            .build());
    deletions.add(
        UnreferencedFiles.find(before, removed, operations.current(), table.io()),
        now.plus(config.deleteDelay()));
  }

  private Holds loadHolds(TableMetadata table, Instant now) throws IOException {
    ListTransactionSnapshotsRequest request =
        ListTransactionSnapshotsRequest.newBuilder().setTableUuid(table.uuid()).build();
    return new Holds(
        Set.copyOf(meta.call(stub -> stub.listTransactionSnapshots(request)).getSnapshotIdsList()),
        holds.load(now));
  }
}
