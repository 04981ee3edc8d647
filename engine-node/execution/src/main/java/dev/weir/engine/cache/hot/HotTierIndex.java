package dev.weir.engine.cache.hot;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the hot tier's entries (one database file for each table snapshot) and their readers, and
 * chooses entries to evict. A removed entry is called retired: lookups no longer find it, and it is
 * returned to the caller for closing once its last reader has released it. Performs no I/O. Not
 * thread-safe.
 */
final class HotTierIndex {
  /** Limits the number of entries, because DuckDB keeps each entry's file open. */
  static final int FILES_MAX = 256;

  private final Map<HotTierEntry.Key, HotTierEntry> entries = new HashMap<>();
  private long bytes;

  /**
   * Returns the total size of the hot tier's files, including evicted files that are not deleted
   * yet.
   */
  long bytes() {
    return bytes;
  }

  /**
   * Returns the number of table snapshots in the hot tier, not counting evicted snapshots that are
   * still being read.
   */
  int size() {
    return entries.size();
  }

  /**
   * Returns the hot tier entry for a table snapshot, whichever columns it holds, or null if there
   * is none.
   */
  @Nullable HotTierEntry find(HotTierEntry.Key key) {
    return entries.get(key);
  }

  /**
   * Returns the entry for the nearest other snapshot of the same table, or null if none qualifies.
   * The entry must contain all of {@code columns}, and must not contain a column that the table no
   * longer has.
   */
  @Nullable HotTierEntry findOtherSnapshot(
      HotTierEntry.Key key, ResolvedTable table, Set<Integer> columns) {
    return entries.values().stream()
        .filter(other -> other.key().table().equals(key.table()) && !other.key().equals(key))
        .filter(other -> other.columns().containsAll(columns))
        .filter(other -> other.has(table, other.columns()))
        .min(
            Comparator.comparingLong(
                    (HotTierEntry other) ->
                        Math.abs(other.sequenceNumber() - table.snapshot().sequenceNumber()))
                .thenComparingLong(other -> -other.rows()))
        .orElse(null);
  }

  /**
   * Adds an entry to the hot tier, replacing any other entry for the same snapshot.
   *
   * @return the removed entries that have no readers, which the caller must close
   */
  List<HotTierEntry> add(HotTierEntry entry) {
    HotTierEntry replaced = entries.put(entry.key(), entry);
    bytes += entry.bytes();
    return replaced == null ? List.of() : retire(replaced);
  }

  /**
   * Removes an entry from the hot tier; its current readers can finish.
   *
   * @return the removed entries that have no readers, which the caller must close
   */
  List<HotTierEntry> retire(HotTierEntry entry) {
    entries.remove(entry.key(), entry);
    entry.retire();
    return entry.isClosable() ? List.of(entry) : List.of();
  }

  /**
   * Records that one reader has finished with the entry.
   *
   * @return the removed entries that now have no readers, which the caller must close
   */
  List<HotTierEntry> release(HotTierEntry entry) {
    entry.release();
    return entry.isClosable() ? List.of(entry) : List.of();
  }

  /**
   * Stops counting a closed entry toward the hot tier's size. Called after the entry's file has
   * been deleted.
   */
  void freeSpace(HotTierEntry entry) {
    bytes -= entry.bytes();
  }

  /**
   * Makes room for a new file by evicting entries without readers: first those that were refreshed,
   * so that a frequently changed table does not displace others, then the least recently used.
   *
   * @param bytesMax the size limit for all files
   * @return the evicted entries, which the caller must close; null, with nothing evicted, if not
   *     enough space can be freed
   */
  @Nullable List<HotTierEntry> makeRoom(long needed, long bytesMax) {
    long missing = bytes + needed - bytesMax;
    int surplus = entries.size() + 1 - FILES_MAX;
    List<HotTierEntry> evicted = new ArrayList<>();
    for (HotTierEntry entry : idle()) {
      if (missing > 0 || surplus > 0) {
        missing -= entry.bytes();
        surplus--;
        evicted.add(entry);
      }
    }
    if (missing > 0 || surplus > 0) {
      return null;
    }
    evicted.forEach(this::retire);
    return evicted;
  }

  /**
   * Removes the entries of snapshots that are no longer current and have not been read recently.
   *
   * @param current the current snapshot ID of each table
   * @return the removed entries that have no readers, which the caller must close
   */
  List<HotTierEntry> retireSuperseded(Map<String, Long> current, long usedBeforeNanos) {
    List<HotTierEntry> evicted = new ArrayList<>();
    for (HotTierEntry entry : idle()) {
      Long now = current.get(entry.key().table());
      if (now != null
          && now != entry.key().snapshot()
          && entry.lastUsedNanos() - usedBeforeNanos < 0) {
        evicted.addAll(retire(entry));
      }
    }
    return evicted;
  }

  private List<HotTierEntry> idle() {
    return entries.values().stream()
        .filter(entry -> !entry.isUsed())
        .sorted(
            Comparator.comparing((HotTierEntry entry) -> !entry.isRefreshed())
                .thenComparingLong(HotTierEntry::lastUsedNanos))
        .toList();
  }
}
