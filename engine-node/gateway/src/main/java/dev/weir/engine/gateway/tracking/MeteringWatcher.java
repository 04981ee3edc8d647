package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.query.QueryStage;
import dev.weir.engine.task.PlanTotals;
import dev.weir.engine.task.QueryCanceller;
import dev.weir.engine.task.RunTotals;
import dev.weir.engine.task.StatementRunner;
import java.util.List;
import java.util.function.DoubleSupplier;

/** Records the progress and the totals of an execution in its query. */
public class MeteringWatcher implements StatementRunner.Watcher {
  private final TrackedQuery query;

  public MeteringWatcher(TrackedQuery query) {
    this.query = query;
  }

  @Override
  public QueryCanceller canceller() {
    return query.canceller();
  }

  @Override
  public void planned(PlanTotals totals, DoubleSupplier percent) {
    query.meter().watch(percent);
  }

  @Override
  public void warn(Warning warning) {
    query.warn(warning);
  }

  @Override
  public void completed(RunTotals totals) {
    query.meter().profile(totals);
  }

  @Override
  public void progressed(RunTotals totals, List<QueryStage> stages, List<String> warnings) {
    completed(totals);
    query.meter().stages(stages);
    WarningCode.TRINO.ofEach(warnings).forEach(query::warn);
  }
}
