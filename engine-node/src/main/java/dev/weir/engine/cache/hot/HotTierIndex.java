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
 * Tracks the hot tier's entries and their readers, and chooses entries to evict. A retired entry
 * can no longer be found, and is returned for closing once its last reader has released it.
 * Performs no I/O. Not thread-safe.
 */
final class HotTierIndex {
  /** Limits the number of entries, because DuckDB keeps each entry's file open. */
  static final int FILES_MAX = 256;

  private final Map<HotTierEntry.Key, HotTierEntry> entries = new HashMap<>();
  private long bytes;

  /** Returns the size of all files, including retired files that are not deleted yet. */
  long bytes() {
    return bytes;
  }

  /** Returns the number of entries that are not retired. */
  int size() {
    return entries.size();
  }

  /** Returns the entry for a snapshot, regardless of its columns, or null. */
  @Nullable HotTierEntry find(HotTierEntry.Key key) {
    return entries.get(key);
  }

  /**
   * Returns the largest entry for another snapshot of the table that has these columns and no
   * columns that the table lacks, or null.
   */
  @Nullable HotTierEntry findOtherSnapshot(
      HotTierEntry.Key key, ResolvedTable table, Set<Integer> columns) {
    return entries.values().stream()
        .filter(other -> other.key().table().equals(key.table()) && !other.key().equals(key))
        .filter(other -> other.columns().containsAll(columns))
        .filter(other -> other.has(table, other.columns()))
        .max(Comparator.comparingLong(HotTierEntry::rows))
        .orElse(null);
  }

  /**
   * Adds an entry, retiring any other entry for the same snapshot.
   *
   * @return the entries to close
   */
  List<HotTierEntry> add(HotTierEntry entry) {
    HotTierEntry replaced = entries.put(entry.key(), entry);
    bytes += entry.bytes();
    return replaced == null ? List.of() : retire(replaced);
  }

  /**
   * Retires an entry.
   *
   * @return the entries to close
   */
  List<HotTierEntry> retire(HotTierEntry entry) {
    entries.remove(entry.key(), entry);
    entry.retire();
    return entry.isClosable() ? List.of(entry) : List.of();
  }

  /**
   * Releases an entry for one reader.
   *
   * @return the entries to close
   */
  List<HotTierEntry> release(HotTierEntry entry) {
    entry.release();
    return entry.isClosable() ? List.of(entry) : List.of();
  }

  /** Frees the space of a closed entry after its file has been deleted. */
  void freeSpace(HotTierEntry entry) {
    bytes -= entry.bytes();
  }

  /**
   * Makes room for a new file by evicting idle entries, least recently used first.
   *
   * @param bytesMax the size limit for all files
   * @return the entries to close; null, with nothing evicted, if not enough space can be freed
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
   * Retires entries for superseded snapshots that have not been read recently.
   *
   * @param current the current snapshot ID of each table
   * @return the entries to close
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
        .sorted(Comparator.comparingLong(HotTierEntry::lastUsedNanos))
        .toList();
  }
}
