package dev.weir.engine.acceleration.hot;

import dev.weir.engine.acceleration.DerivedStore;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.execution.hot.HotSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the hot tier's entries and their users, and chooses entries to evict. A table has at most
 * one entry that follows its commits, and one for each snapshot that time travel reads often. A
 * removed entry is called retired: lookups no longer find it, and it is discarded once its last
 * user has released it. Performs no I/O. Thread-safe.
 */
final class HotTierIndex {
  /** How long the readers of a file delay the statements that need it refreshed, in total. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofMillis(250);

  /** How long a statement waits for another thread's refresh. */
  private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(2);

  private final List<HotTierEntry> entries = new ArrayList<>();
  private final Consumer<HotTierEntry> discard;
  private final DerivedStore store;

  /**
   * @param discard schedules the deletion of a retired file that has no users; must not block
   */
  HotTierIndex(DerivedStore store, Consumer<HotTierEntry> discard) {
    this.store = store;
    this.discard = discard;
  }

  synchronized List<HotTierEntry> list() {
    return List.copyOf(entries);
  }

  /**
   * Returns an entry that serves the read, which the caller must release; null if there is none.
   */
  synchronized @Nullable HotTierEntry acquire(ResolvedTable table, Set<Integer> columns) {
    for (HotTierEntry entry : entries) {
      if (entry.serves(table, columns) && tryAcquire(entry)) {
        entry.lastUsedMillis = System.currentTimeMillis();
        return entry;
      }
    }
    return null;
  }

  /** Adds a reader, unless the entry is locked or retired. */
  synchronized boolean tryAcquire(HotTierEntry entry) {
    if (entry.locked || !entries.contains(entry)) {
      return false;
    }
    entry.users++;
    return true;
  }

  /** Returns the entry that a write for this read would refresh or replace, or null. */
  synchronized @Nullable HotTierEntry findPrevious(ResolvedTable table) {
    return findPrevious(HotSnapshot.of(table), !HotSnapshot.isCurrent(table));
  }

  private @Nullable HotTierEntry findPrevious(HotSnapshot snapshot, boolean historical) {
    return entries.stream()
        .filter(
            entry ->
                historical
                    ? entry.isHistorical() && entry.contents().snapshot().equals(snapshot)
                    : entry.follows(snapshot.table()))
        .findAny()
        .orElse(null);
  }

  /**
   * Waits briefly for exclusive use of an entry, which the caller must then release.
   *
   * @param needed tests whether the refresh is still needed; another thread may have done it
   */
  synchronized boolean tryLock(HotTierEntry entry, Predicate<HotTierEntry> needed)
      throws InterruptedException {
    long refreshDeadline = System.nanoTime() + REFRESH_TIMEOUT.toNanos();
    while (entries.contains(entry) && (entry.locked || needed.test(entry))) {
      if (entry.users == 0) {
        entry.users = 1;
        entry.locked = true;
        return true;
      }
      if (entry.drainDeadlineNanos == null) {
        entry.drainDeadlineNanos = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
      }
      long left = (entry.locked ? refreshDeadline : entry.drainDeadlineNanos) - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
    return false;
  }

  /** Records that a reader or a refresh has finished with the entry. */
  synchronized void release(HotTierEntry entry) {
    if (--entry.users == 0) {
      entry.locked = false;
      entry.drainDeadlineNanos = null;
      notifyAll();
      if (!entries.contains(entry)) {
        discard.accept(entry);
      }
    }
  }

  /** Adds an entry and retires the entry that it replaces. */
  synchronized void add(HotTierEntry entry) {
    HotTierEntry previous = findPrevious(entry.contents().snapshot(), entry.isHistorical());
    if (previous != null) {
      retire(previous);
    }
    entries.add(entry);
    store.addBytes(entry.bytes);
  }

  /** Removes an entry, if it is still present; its current readers can finish. */
  synchronized void retire(HotTierEntry entry) {
    if (entries.remove(entry) && entry.users == 0) {
      discard.accept(entry);
    }
  }

  /** Records the size of an entry's file: 0 once it is deleted. */
  synchronized void resize(HotTierEntry entry, long size) {
    store.addBytes(size - entry.bytes);
    entry.bytes = size;
  }

  /**
   * Makes room by evicting entries without users, the least recently used first.
   *
   * @param limit the size that the present files may have
   * @param usedBeforeMillis entries that were used since this time are not evicted
   * @return the evicted entries, which the caller must delete; null, with nothing evicted, if not
   *     enough space can be freed
   */
  synchronized @Nullable List<HotTierEntry> makeRoom(long limit, long usedBeforeMillis) {
    List<HotTierEntry> evictable =
        entries.stream()
            .filter(entry -> entry.users == 0 && entry.lastUsedMillis < usedBeforeMillis)
            .sorted(Comparator.comparingLong(entry -> entry.lastUsedMillis))
            .toList();
    List<HotTierEntry> evicted =
        store.chooseEvictions(evictable, entry -> entry.bytes, limit, entries.size() + 1);
    if (evicted != null) {
      entries.removeAll(evicted);
    }
    return evicted;
  }
}
