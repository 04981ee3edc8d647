package dev.weir.engine.execution.hot;

import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.ScannedRows;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The hot tier: a local cache of tables, or subsets of their columns, in DuckDB's native format.
 * SQL sessions use it through this interface. Thread-safe.
 */
public interface HotTables {
  /**
   * Prevents a cached table from being evicted until the lease is closed. Must be closed exactly
   * once.
   */
  interface Lease extends AutoCloseable {
    /** Returns how to scan the cached table. */
    HotScan scan();

    /** Evicts the cached table because it is unreadable, so that no later query uses it. */
    void invalidate();

    @Override
    void close();
  }

  /**
   * Leases a cached copy of the table's snapshot that has at least the given columns, which may
   * first apply a small commit to the copy. On a miss, returns null and records the table as a
   * candidate for caching.
   *
   * @param planned the files that would be read without the hot tier
   * @param columns field IDs of the columns that the statement may read
   * @param statementRows the rows that the statement scans in all of its tables
   */
  @Nullable Lease lease(
      ResolvedTable table, PlannedTable planned, Set<Integer> columns, long statementRows);

  /** Leases the tables of a statement that are cached. */
  default Map<RelationKey, Lease> leaseAll(
      Map<RelationKey, PlannedTable> tables,
      Resolution resolution,
      Map<RelationKey, Set<Integer>> columns) {
    Map<RelationKey, ResolvedTable> read = new LinkedHashMap<>();
    tables.forEach(
        (key, planned) -> {
          if (!planned.files().isEmpty()
              && resolution.relations().get(key) instanceof ResolvedTable table) {
            read.put(key, table);
          }
        });
    long rows =
        read.keySet().stream()
            .mapToLong(key -> ScannedRows.of(read.get(key).schema(), tables.get(key)))
            .sum();
    Map<RelationKey, Lease> leases = new LinkedHashMap<>();
    try {
      read.forEach(
          (key, table) -> {
            Lease lease = lease(table, tables.get(key), columns.getOrDefault(key, Set.of()), rows);
            if (lease != null) {
              leases.put(key, lease);
            }
          });
    } catch (RuntimeException e) {
      // A leaked lease would block every later refresh and the eviction of its file.
      leases.values().forEach(Lease::close);
      throw e;
    }
    return leases;
  }
}
