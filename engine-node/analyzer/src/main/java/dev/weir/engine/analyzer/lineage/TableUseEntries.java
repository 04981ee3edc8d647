package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.TableUse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A bounded, numbered sequence of table uses. Repetitions of a query share an entry until that
 * entry is first listed, so a busy dashboard does not evict other entries. A listed entry never
 * changes, because several collectors may read it. Thread-safe.
 */
final class TableUseEntries {
  /** The fields that are equal in the uses of an entry. Usage is aggregated by day. */
  private record Key(
      String tenant, String principal, Origin origin, String sql, List<String> reads, long day) {
    static Key of(TableUse use) {
      long day = TimeUnit.MILLISECONDS.toDays(use.endedEpochMillis());
      return new Key(use.tenant(), use.principal(), use.origin(), use.sql(), use.reads(), day);
    }
  }

  private static final class Entry {
    private final long number;
    private TableUse latest;
    private long repeats;

    Entry(long number, TableUse use) {
      this.number = number;
      this.latest = use;
    }

    TableUse toUse() {
      return new TableUse(
          number,
          latest.tenant(),
          latest.principal(),
          latest.origin(),
          latest.sql(),
          latest.endedEpochMillis(),
          latest.reads(),
          latest.made(),
          latest.views(),
          repeats);
    }
  }

  private final int entriesMax;
  private final Deque<Entry> entries = new ArrayDeque<>();

  /** The entries without lineage that have not been listed. */
  private final Map<Key, Entry> open = new HashMap<>();

  private long lastNumber;

  TableUseEntries(int entriesMax) {
    this.entriesMax = entriesMax;
  }

  /** Adds one use, whose number is ignored. Evicts the oldest entry if the sequence is full. */
  synchronized void add(TableUse use) {
    Key key = Key.of(use);
    boolean readOnly = use.made().isEmpty() && use.views().isEmpty();
    Entry entry = readOnly ? open.get(key) : null;
    if (entry != null) {
      entry.latest = use;
      entry.repeats++;
      return;
    }
    entry = new Entry(++lastNumber, use);
    entries.addLast(entry);
    if (readOnly) {
      open.put(key, entry);
    }
    if (entries.size() > entriesMax) {
      Entry evicted = entries.removeFirst();
      open.remove(Key.of(evicted.latest), evicted);
    }
  }

  /** Lists the entries whose number is greater than {@code number}. */
  synchronized List<TableUse> after(long number) {
    open.clear();
    return entries.stream().filter(entry -> entry.number > number).map(Entry::toUse).toList();
  }
}
