package dev.weir.contracts.bill;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.List;
import java.util.Optional;

/** Records the work of clusters and knows the budgets that limit it. Thread-safe; never blocks. */
public interface WorkMeter {
  /** The meter of an engine without a metadata DB. */
  WorkMeter NONE = work -> {};

  void record(MeteredWork work);

  /** Returns the last known budgets of the caller's roles that have reached their warning level. */
  default List<BudgetUse> listAlerts(Caller caller) {
    return List.of();
  }

  /** Returns a budget that refuses the caller's work. */
  default Optional<BudgetUse> findBlocking(Caller caller) {
    return caller.admin()
        ? Optional.empty()
        : listAlerts(caller.actor()).stream().filter(BudgetUse::blocksWork).findFirst();
  }

  /** Throws BUDGET_EXCEEDED if a budget refuses the caller's work. */
  default void requireBudget(Caller caller) {
    Optional<BudgetUse> budget = findBlocking(caller);
    if (budget.isPresent()) {
      throw new WeirException(
          ErrorCode.BUDGET_EXCEEDED,
          caller.hasGuestName()
              ? "the monthly budget for this content is exhausted"
              : budget.get().describe(),
          "Ask an administrator to raise the budget, or wait for the next month (UTC).");
    }
  }
}
