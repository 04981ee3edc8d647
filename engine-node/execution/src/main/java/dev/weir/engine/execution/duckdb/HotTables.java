package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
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
   * Leases a cached copy of the table's snapshot that has at least the given columns. On a miss,
   * returns null and records the table as a candidate for caching.
   *
   * @param planned the files that would be read without the hot tier
   * @param columns field IDs of the columns that the statement may read
   */
  @Nullable Lease lease(ResolvedTable table, PlannedTable planned, Set<Integer> columns);
}
