package dev.weir.contracts.bill;

import org.jspecify.annotations.Nullable;

/**
 * The budget of a role, and its use in the current UTC month.
 *
 * @param month in ISO 8601, such as 2026-01
 * @param unit {@link #POD_HOURS} or a currency; null if an amount cannot be evaluated
 * @param used an estimate, because today's shares change until the day ends; null if {@code unit}
 *     is
 * @param refuses whether an exhausted budget refuses further work
 * @param managed whether a WarehouseRole resource sets the budget
 */
public record BudgetUse(
    String role,
    String month,
    double limit,
    @Nullable String unit,
    @Nullable Double used,
    int warnPercent,
    boolean refuses,
    boolean managed,
    BudgetState state) {
  public static final String POD_HOURS = "pod-hours";

  /** The states of a budget. */
  public enum BudgetState {
    OK,
    WARNING,
    EXHAUSTED,
    /** The budget is an amount, and no price is set. It neither warns nor refuses. */
    NO_PRICE
  }

  /** Returns whether the budget now refuses the work of members other than administrators. */
  public boolean blocksWork() {
    return refuses && state == BudgetState.EXHAUSTED;
  }

  /** Describes the state. The text has no figure that changes with every query. */
  public String describe() {
    String budget = "the budget of role " + role + " for " + month;
    return switch (state) {
      case OK -> "less than " + warnPercent + " % of " + budget + " is used";
      case WARNING -> "at least " + warnPercent + " % of " + budget + " is used";
      case EXHAUSTED -> budget + " is exhausted";
      case NO_PRICE ->
          budget + " is not enforced, because no price is set; set the Warehouse's spec.pricing";
    };
  }
}
