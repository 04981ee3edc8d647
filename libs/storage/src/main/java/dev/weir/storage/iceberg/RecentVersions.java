package dev.weir.storage.iceberg;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Limits the versions of each table in a cache. A streamed table has a new version every second,
 * and these would fill a cache that is limited only by size, although they are rarely read again.
 * Thread-safe.
 *
 * @param <K> the cache key of a version
 */
public final class RecentVersions<K> {
  private static final int DEFAULT_VERSIONS_MAX = 8;

  /** Only the tables that changed last are tracked. The cache's own limit covers the others. */
  private static final int TABLES_MAX = 2_000;

  private final int versionsMax;
  private final Consumer<K> evict;
  private final SequencedMap<String, SequencedSet<K>> tables = new LinkedHashMap<>();

  public RecentVersions(Consumer<K> evict) {
    this(DEFAULT_VERSIONS_MAX, evict);
  }

  public RecentVersions(int versionsMax, Consumer<K> evict) {
    this.versionsMax = versionsMax;
    this.evict = evict;
  }

  /** Notes a version that is being cached, and evicts the table's oldest one beyond the limit. */
  public void add(String table, K version) {
    addAll(table, List.of(version));
  }

  /**
   * Notes the keys of one version, which it may share with others. The limit grows to hold two
   * versions of that size. It shrinks by one key per call, so that reading a small version does not
   * evict all keys of a large one.
   */
  public synchronized void addAll(String table, List<K> keys) {
    SequencedSet<K> versions = tables.computeIfAbsent(table, _ -> new LinkedHashSet<>());
    tables.putLast(table, versions);
    int limit = Math.max(versions.size() - 1, versionsMax + 2 * (keys.size() - 1));
    keys.forEach(versions::addLast);
    while (versions.size() > limit) {
      evict.accept(versions.removeFirst());
    }
    if (tables.size() > TABLES_MAX) {
      tables.pollFirstEntry();
    }
  }
}
