package dev.weir.engine.acceleration.hot;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.hot.HotContents;
import dev.weir.engine.execution.hot.HotDatabase;
import dev.weir.engine.execution.hot.HotSnapshot;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A hot tier file and its users. {@link HotTierIndex} guards the package-private fields. */
final class HotTierEntry {
  /** A file is written anew if a refresh would replace more than this share of its rows. */
  static final double REPLACED_SHARE_MAX = 0.25;

  private final HotDatabase database;
  private volatile @Nullable HotSnapshot unreachable;

  /** The number of readers, or 1 while the entry is locked. */
  int users;

  /** Whether a refresh has exclusive use of the file. */
  boolean locked;

  /** When refreshes stop waiting for the present readers; null if none has waited for them. */
  @Nullable Long drainDeadlineNanos;

  long bytes;
  volatile long lastUsedMillis;

  /** When the store was last checked for the file's source. Confined to the background thread. */
  long lastCheckedMillis;

  HotTierEntry(HotDatabase database, long lastUsedMillis) {
    this.database = database;
    this.bytes = database.bytes();
    this.lastUsedMillis = lastUsedMillis;
  }

  HotDatabase database() {
    return database;
  }

  HotContents contents() {
    return database.contents();
  }

  boolean isHistorical() {
    return contents().header().historical();
  }

  /** Returns whether this is the file of a table that follows its commits. */
  boolean follows(String table) {
    return !isHistorical() && contents().snapshot().table().equals(table);
  }

  /** Returns whether the file has the table's snapshot and these columns. */
  boolean serves(ResolvedTable table, Set<Integer> columns) {
    HotContents contents = contents();
    if (contents.snapshot().id() != table.snapshot().snapshotId()
        || !contents.snapshot().equals(HotSnapshot.of(table))) {
      return false;
    }
    Set<Integer> stored = contents.columnsOf(table);
    return !stored.isEmpty() && stored.containsAll(columns);
  }

  /**
   * Returns whether a refresh may make the file serve a read. It never moves to an older snapshot,
   * because a statement that started just before a commit would undo the refresh of the next one.
   */
  boolean mayReach(ResolvedTable table, Set<Integer> columns) {
    HotContents contents = contents();
    HotSnapshot target = HotSnapshot.of(table);
    Set<Integer> stored = contents.columnsOf(table);
    return !isHistorical()
        && HotSnapshot.isCurrent(table)
        && !contents.snapshot().isAfter(target)
        && !target.equals(unreachable)
        && target.nameMapping().equals(contents.snapshot().nameMapping())
        && !stored.isEmpty()
        && columns.stream()
            .allMatch(
                id ->
                    stored.contains(id)
                        || contents.rowsWith(id) <= REPLACED_SHARE_MAX * contents.rows());
  }

  /** Prevents further attempts to refresh the file to the table's snapshot. */
  void markUnreachable(ResolvedTable table) {
    unreachable = HotSnapshot.of(table);
  }
}
