package dev.weir.engine.gateway;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.RemovalCause;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.QueryStats;
import dev.weir.engine.result.SharedResults;
import dev.weir.engine.result.StoredResult;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Results by everything that they depend on: in memory, and those that were dear to make or that
 * are asked for again in the object store, too. Bounded in bytes. Thread-safe.
 */
final class ResultCache {
  /** Bookkeeping of an entry beside its bytes. */
  private static final int ENTRY_BYTES = 2_000;

  /** What took less is made again as fast as it is written and read. */
  private static final long DEAR_MICROS = 100_000;

  /**
   * @param result with a reference of the cache's own
   * @param stats of the run that made it
   */
  record Entry(StoredResult result, QueryStats stats) {
    List<PinnedTable> tables() {
      return stats.tables();
    }
  }

  private final LongSupplier bytesMax;
  private final long entryBytesMax;
  private final @Nullable SharedResults shared;
  private final Cache<ResultKey, Entry> entries;
  private volatile long appliedBytesMax;

  /**
   * @param bytesMax may change at any time; 0 disables the cache
   * @param shared with other gateways; null: there are none
   */
  ResultCache(LongSupplier bytesMax, long entryBytesMax, @Nullable SharedResults shared) {
    this.bytesMax = bytesMax;
    this.appliedBytesMax = bytesMax.getAsLong();
    this.entryBytesMax = entryBytesMax;
    this.shared = shared;
    this.entries =
        Caffeine.newBuilder()
            .maximumWeight(appliedBytesMax)
            .<ResultKey, Entry>weigher(
                (key, entry) ->
                    (int) Math.min(Integer.MAX_VALUE, entry.result().bytes() + ENTRY_BYTES))
            .removalListener(
                (@Nullable ResultKey key, @Nullable Entry entry, RemovalCause cause) -> {
                  if (entry != null) {
                    entry.result().close();
                  }
                })
            .build();
  }

  /**
   * Whether results are cached. Applies a changed size first, evicting entries that no longer fit.
   */
  boolean isEnabled() {
    if (bytesMax.getAsLong() != appliedBytesMax) {
      resize();
    }
    return appliedBytesMax > 0;
  }

  private synchronized void resize() {
    appliedBytesMax = bytesMax.getAsLong();
    entries.policy().eviction().orElseThrow().setMaximum(appliedBytesMax);
    entries.cleanUp();
  }

  /** The entry, from wherever it is, with a reference for the caller, or null. */
  @Nullable Entry load(ResultKey key) {
    Entry here = find(key);
    if (here != null) {
      if (shared != null) {
        shared.offer(key.name(), here.result(), here.stats());
      }
      return here;
    }
    SharedResults.Found found = shared == null ? null : shared.find(key.name());
    if (found == null) {
      return null;
    }
    entries.put(key, new Entry(found.result().retain(), found.stats()));
    return new Entry(found.result(), found.stats());
  }

  /** The entry in memory with a reference for the caller, or null. */
  @Nullable Entry find(ResultKey key) {
    Entry entry = entries.getIfPresent(key);
    if (entry == null) {
      return null;
    }
    try {
      StoredResult retained = entry.result().retain();
      return new Entry(retained, entry.stats());
    } catch (WeirException gone) {
      // The spool needed its room.
      entries.invalidate(key);
      return null;
    }
  }

  /** Keeps a result, with a reference of its own, when it is small enough. */
  void put(ResultKey key, StoredResult result, QueryStats stats) {
    if (result.bytes() <= entryBytesMax()) {
      entries.put(key, new Entry(result.retain(), stats));
      if (shared != null && stats.runMicros() >= DEAR_MICROS) {
        shared.offer(key.name(), result, stats);
      }
    }
  }

  /** How large a result may be to be kept. */
  long entryBytesMax() {
    return Math.min(entryBytesMax, appliedBytesMax);
  }

  /** Lets go of everything. */
  void clear() {
    entries.invalidateAll();
    entries.cleanUp();
  }
}
