package dev.weir.engine.command;

import dev.weir.contracts.bill.BillLine;
import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.QueryUsage;
import java.util.List;

/** Provides the recorded query usage per user and day, for SHOW USAGE. Thread-safe. */
@FunctionalInterface
public interface UsageSource {
  /**
   * Returns the caller's own usage, or the usage of all users for an administrator, latest day
   * first.
   */
  List<QueryUsage> listUsage(Caller caller);

  /** Like {@link #listUsage}, for the bill. Empty for an engine whose work is not metered. */
  default List<BillLine> listBill(Caller caller, boolean byUser) {
    return List.of();
  }

  /** Returns the budgets of the caller's roles, or all budgets for an administrator. */
  default List<BudgetUse> listBudgets(Caller caller) {
    return List.of();
  }
}
