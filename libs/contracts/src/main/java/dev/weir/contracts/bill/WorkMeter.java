package dev.weir.contracts.bill;

import dev.weir.contracts.query.Caller;
import java.util.List;

/** Records the work of clusters and knows the budgets that limit it. Thread-safe; never blocks. */
public interface WorkMeter {
  /** The meter of an engine without a metadata DB. */
  WorkMeter NONE = work -> {};

  void record(MeteredWork work);

  /** Returns the last known budgets of the caller's roles that have reached their warning level. */
  default List<BudgetUse> listAlerts(Caller caller) {
    return List.of();
  }
}
