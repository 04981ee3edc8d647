package dev.weir.engine.task;

import dev.weir.contracts.query.RollupUse;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Summary statistics of a query's plan.
 *
 * @param filesRead number of data files selected for reading
 * @param filesTotal number of data files in the pinned snapshots
 * @param rowsPlanned number of rows in the selected files
 * @param rowsTotal number of rows in all files of the pinned snapshots
 * @param warnings warnings about values fetched from external tables
 * @param filesStreamed number of selected files that do not fit in the file cache
 * @param rollup the rollup that is read, or why none is; null without an aggregate
 */
public record PlanTotals(
    int filesRead,
    int filesTotal,
    long rowsPlanned,
    long rowsTotal,
    List<String> warnings,
    int filesStreamed,
    @Nullable RollupUse rollup) {

  /** Computes the totals of a plan. */
  public static PlanTotals of(StatementPlan plan) {
    return new PlanTotals(
        plan.filesRead(),
        plan.filesTotal(),
        rows(plan),
        plan.rowsTotal(),
        plan.hot().values().stream().flatMap(scan -> scan.warnings().stream()).toList(),
        plan.streamed().keySet().stream()
            .mapToInt(key -> plan.tables().get(key).files().size())
            .sum(),
        plan.rollup());
  }

  private static long rows(StatementPlan plan) {
    long rows = 0;
    for (PlannedTable table : plan.tables().values()) {
      rows += table.rows();
    }
    return rows;
  }
}
