package dev.weir.storage.iceberg;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
  public synchronized void add(String table, K version) {
    SequencedSet<K> versions = tables.computeIfAbsent(table, _ -> new LinkedHashSet<>());
    tables.putLast(table, versions);
    versions.addLast(version);
    if (versions.size() > versionsMax) {
      evict.accept(versions.removeFirst());
    }
    if (tables.size() > TABLES_MAX) {
      tables.pollFirstEntry();
    }
  }
}
