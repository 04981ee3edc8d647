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
 * Which files there are, who reads them, and which have to go. One that goes is found by nobody any
 * more, and is handed out for being closed when its last reader has left. Knows nothing of disks.
 * Not thread-safe.
 */
final class HotShelf {
  /** The engine has each of them open. */
  static final int FILES_MAX = 256;

  private final Map<HotEntry.Key, HotEntry> entries = new HashMap<>();
  private long bytes;

  /** Bytes of all files, those that go included. */
  long bytes() {
    return bytes;
  }

  /** Files that can be found. */
  int size() {
    return entries.size();
  }

  /** That of a snapshot, whatever columns it has. */
  @Nullable HotEntry find(HotEntry.Key key) {
    return entries.get(key);
  }

  /**
   * The largest of another snapshot of a table that has those columns, and none that the table
   * lacks.
   */
  @Nullable HotEntry findFormer(HotEntry.Key key, ResolvedTable table, Set<Integer> columns) {
    return entries.values().stream()
        .filter(other -> other.key().table().equals(key.table()) && !other.key().equals(key))
        .filter(other -> other.columns().containsAll(columns))
        .filter(other -> other.has(table, other.columns()))
        .max(Comparator.comparingLong(HotEntry::rows))
        .orElse(null);
  }

  /**
   * Adds a file; another one of its snapshot goes.
   *
   * @return what is to be closed
   */
  List<HotEntry> add(HotEntry entry) {
    HotEntry replaced = entries.put(entry.key(), entry);
    bytes += entry.bytes();
    return replaced == null ? List.of() : retire(replaced);
  }

  /**
   * Takes a file away.
   *
   * @return what is to be closed
   */
  List<HotEntry> retire(HotEntry entry) {
    entries.remove(entry.key(), entry);
    entry.retire();
    return entry.isOver() ? List.of(entry) : List.of();
  }

  /**
   * A reader has left.
   *
   * @return what is to be closed
   */
  List<HotEntry> leave(HotEntry entry) {
    entry.leave();
    return entry.isOver() ? List.of(entry) : List.of();
  }

  /** The file of what was to be closed is gone. */
  void forget(HotEntry entry) {
    bytes -= entry.bytes();
  }

  /**
   * Makes room for a file by taking away what nobody reads, what was read the longest time ago
   * first.
   *
   * @param bytesMax of all files
   * @return what is to be closed; null when there cannot be so much room, and all stays
   */
  @Nullable List<HotEntry> makeRoom(long needed, long bytesMax) {
    long missing = bytes + needed - bytesMax;
    int surplus = entries.size() + 1 - FILES_MAX;
    List<HotEntry> gone = new ArrayList<>();
    for (HotEntry entry : idle()) {
      if (missing > 0 || surplus > 0) {
        missing -= entry.bytes();
        surplus--;
        gone.add(entry);
      }
    }
    if (missing > 0 || surplus > 0) {
      return null;
    }
    gone.forEach(this::retire);
    return gone;
  }

  /**
   * Takes away what nobody has read for a while, of snapshots that are not their tables' any more.
   *
   * @param current snapshots by table
   * @return what is to be closed
   */
  List<HotEntry> retireFormer(Map<String, Long> current, long usedBeforeNanos) {
    List<HotEntry> gone = new ArrayList<>();
    for (HotEntry entry : idle()) {
      Long now = current.get(entry.key().table());
      if (now != null && now != entry.key().snapshot() && entry.usedNanos() - usedBeforeNanos < 0) {
        gone.addAll(retire(entry));
      }
    }
    return gone;
  }

  private List<HotEntry> idle() {
    return entries.values().stream()
        .filter(entry -> !entry.isUsed())
        .sorted(Comparator.comparingLong(HotEntry::usedNanos))
        .toList();
  }
}
