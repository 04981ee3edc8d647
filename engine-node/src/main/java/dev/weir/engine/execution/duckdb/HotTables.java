package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tables, or columns of them, that are kept in the SQL engine's own format. Thread-safe. */
public interface HotTables {
  /** One that stays until it is closed. Closed once. */
  interface Lease extends AutoCloseable {
    /** How it is read. */
    HotScan scan();

    /** Takes it away, because it cannot be read: nobody gets it any more. */
    void giveUp();

    @Override
    void close();
  }

  /**
   * A table at its snapshot with those columns at least; null when it is not kept, which counts as
   * a wish for it.
   *
   * @param planned what would be read of it otherwise
   * @param columns ids of columns that the statement may look at
   */
  @Nullable Lease lease(ResolvedTable table, PlannedTable planned, Set<Integer> columns);
}
