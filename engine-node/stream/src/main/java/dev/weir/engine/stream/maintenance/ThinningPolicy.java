package dev.weir.engine.stream.maintenance;

import dev.weir.engine.write.commit.WriteId;
import dev.weir.storage.iceberg.ThinnedHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotSummary;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableProperties;

/**
 * Selects the snapshots to remove from a thinned history. It retains the recent ones, then the last
 * of each minute for an hour, of each hour for a day, and of each day. The table's snapshot
 * retention removes those later. Immutable.
 */
record ThinningPolicy(MaintenanceConfig config) {
  /** How long a snapshot is the proof that a background statement has committed. */
  private static final Duration WRITE_ID_RETENTION = Duration.ofDays(2);

  /** Covers the duration of a commit, which follows its timestamp, and the skew between clocks. */
  private static final Duration HOLD_MARGIN = Duration.ofSeconds(5);

  /**
   * The snapshots that are in use.
   *
   * @param snapshots the IDs of the snapshots that open transactions read
   * @param epochMillis the times at which running statements selected their snapshots
   */
  record Holds(Set<Long> snapshots, NavigableSet<Long> epochMillis) {}

  /** Returns the snapshots to remove, newest first. */
  List<Snapshot> select(TableMetadata table, Holds holds, Instant now) {
    long start = ThinnedHistory.start(table).map(Snapshot::sequenceNumber).orElse(Long.MAX_VALUE);
    Set<Long> required = forksAndReferences(table);
    required.addAll(holds.snapshots());
    List<Snapshot> ancestors = ThinnedHistory.ancestors(table);
    int newest =
        Math.max(
            config.snapshotsMin(), table.propertyAsInt(TableProperties.MIN_SNAPSHOTS_TO_KEEP, 1));
    List<Snapshot> removed = new ArrayList<>();
    for (int i = newest; i < ancestors.size() - 1; i++) {
      Snapshot snapshot = ancestors.get(i);
      long from = snapshot.timestampMillis();
      long until = ancestors.get(i - 1).timestampMillis();
      Duration age = Duration.ofMillis(now.toEpochMilli() - until);
      long period = period(age).toMillis();
      Long held = holds.epochMillis().ceiling(from - HOLD_MARGIN.toMillis());
      boolean retained =
          snapshot.sequenceNumber() <= start
              || required.contains(snapshot.snapshotId())
              || age.compareTo(config.recent()) < 0
              || from / period != until / period
              || (held != null && held <= until + HOLD_MARGIN.toMillis())
              || (WriteId.isIn(snapshot) && age.compareTo(WRITE_ID_RETENTION) < 0);
      if (!retained) {
        removed.add(snapshot);
      }
    }
    return removed;
  }

  private static Duration period(Duration age) {
    if (age.compareTo(Duration.ofHours(1)) < 0) {
      return Duration.ofMinutes(1);
    }
    return age.compareTo(Duration.ofDays(1)) < 0 ? Duration.ofHours(1) : Duration.ofDays(1);
  }

  /**
   * Returns the snapshots of tags and branches, and those at which the history is not a straight
   * line, as {@link ThinnedHistory} requires.
   */
  private static Set<Long> forksAndReferences(TableMetadata table) {
    Set<Long> ids = new HashSet<>();
    table.refs().values().forEach(ref -> ids.add(ref.snapshotId()));
    Snapshot previous = null;
    for (Snapshot snapshot : ThinnedHistory.bySequence(table).values()) {
      Snapshot parent = snapshot.parentId() == null ? null : table.snapshot(snapshot.parentId());
      if (parent != null && !parent.equals(previous)) {
        ids.add(snapshot.snapshotId());
        ids.add(parent.snapshotId());
      }
      // Another engine has copied the files of a staged snapshot into this one.
      if (snapshot.summary() != null
          && snapshot.summary().containsKey(SnapshotSummary.SOURCE_SNAPSHOT_ID_PROP)) {
        ids.add(snapshot.snapshotId());
      }
      previous = snapshot;
    }
    return ids;
  }
}
