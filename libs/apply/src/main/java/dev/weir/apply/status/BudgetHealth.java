package dev.weir.apply.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.RestClient;
import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.role.RoleBudget;
import org.jspecify.annotations.Nullable;

/**
 * The state of a WarehouseRole's budget.
 *
 * @param stale whether the budget could not be read
 */
public record BudgetHealth(@Nullable String error, boolean stale) implements Health {
  /**
   * Applies {@code spec.budget}. Without it, a budget that an administrator set in the web app
   * remains.
   */
  public static BudgetHealth apply(RestClient api, String role, @Nullable RoleBudget desired) {
    String path = "/api/v1/budgets/" + RestClient.encode(role);
    if (desired != null) {
      return of(
          api.find(path)
              .map(BudgetHealth::read)
              .filter(stored -> matches(stored, desired))
              .orElseGet(() -> read(api.put(path, body(desired)))));
    }
    try {
      BudgetUse stored = api.find(path).map(BudgetHealth::read).orElse(null);
      if (stored != null && stored.managed()) {
        api.delete(path);
        return of(null);
      }
      return of(stored);
    } catch (WeirException unavailable) {
      // A role without a budget is ready even while the metadata DB is not.
      return new BudgetHealth(null, true);
    }
  }

  private static BudgetHealth of(@Nullable BudgetUse budget) {
    return new BudgetHealth(
        budget == null || budget.state() == BudgetUse.BudgetState.OK
            ? null
            : budget.describe() + "; see SHOW BUDGETS and spec.budget",
        false);
  }

  private static BudgetUse read(JsonNode json) {
    return JsonMappers.LENIENT.convertValue(json, BudgetUse.class);
  }

  private static JsonNode body(RoleBudget budget) {
    return JsonMappers.LENIENT.valueToTree(budget);
  }

  private static boolean matches(BudgetUse stored, RoleBudget desired) {
    Double limit =
        BudgetUse.POD_HOURS.equals(stored.unit()) ? desired.podHours() : desired.amount();
    return stored.managed()
        && limit != null
        && limit == stored.limit()
        && stored.warnPercent() == desired.warnPercent()
        && stored.refuses() == desired.refuse();
  }

  @Override
  public void addTo(Conditions conditions, String readyMessage) {
    if (error != null) {
      conditions
          .setTrue(ConditionType.READY, Reason.BUDGET_ALERT, readyMessage + "; " + error)
          .setTrue(ConditionType.DEGRADED, Reason.BUDGET_ALERT, error);
    } else if (!stale) {
      conditions.setFalse(
          ConditionType.DEGRADED, Reason.AS_SPECIFIED, "no budget has reached its warning level");
    }
  }
}
