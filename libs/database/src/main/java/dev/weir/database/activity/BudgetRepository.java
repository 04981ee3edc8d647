package dev.weir.database.activity;

import dev.weir.contracts.bill.BillMeasures;
import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.bill.BudgetUse.BudgetState;
import dev.weir.contracts.caller.Ids;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.PriceRepository.StoredPrice;
import dev.weir.database.jdbc.JdbcStatements;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores the monthly budgets of roles by role ID, so a new role of the same name has none.
 * Thread-safe.
 */
public final class BudgetRepository {
  private static final double SECONDS_PER_HOUR = 3600;
  private static final int PERCENT = 100;
  private static final String BY_ROLE = " WHERE tenant = ? AND role_id = ?";

  private final MetadataDatabase database;

  /**
   * A budget; see {@link BudgetUse}.
   *
   * @param priced whether the limit is an amount rather than pod-hours
   */
  public record StoredBudget(
      String roleId,
      double limit,
      boolean priced,
      int warnPercent,
      boolean refuses,
      boolean managed) {
    private BudgetUse evaluate(YearMonth month, BillMeasures share, @Nullable StoredPrice price) {
      String role = Ids.name(roleId);
      if (priced && price == null) {
        return new BudgetUse(
            role,
            month.toString(),
            limit,
            null,
            null,
            warnPercent,
            refuses,
            managed,
            BudgetState.NO_PRICE);
      }
      double used =
          priced
              ? Objects.requireNonNullElse(share.estimatedCost(), 0.0)
              : share.podSeconds() / SECONDS_PER_HOUR;
      BudgetState below =
          used * PERCENT >= limit * warnPercent ? BudgetState.WARNING : BudgetState.OK;
      return new BudgetUse(
          role,
          month.toString(),
          limit,
          priced ? price.currency() : BudgetUse.POD_HOURS,
          used,
          warnPercent,
          refuses,
          managed,
          used >= limit ? BudgetState.EXHAUSTED : below);
    }
  }

  public BudgetRepository(MetadataDatabase database) {
    this.database = database;
  }

  public List<StoredBudget> list(String tenant) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT role_id, monthly_limit, priced, warn_percent, refuses, managed FROM role_budget WHERE tenant = ?",
                row ->
                    new StoredBudget(
                        row.getString(1),
                        Double.parseDouble(row.getString(2)),
                        row.getInt(3) == 1,
                        row.getInt(4),
                        row.getInt(5) == 1,
                        row.getInt(6) == 1),
                tenant));
  }

  /** Returns the use of budgets in a month, sorted by role ID. */
  Map<String, BudgetUse> evaluate(
      String tenant, List<StoredBudget> budgets, YearMonth month, @Nullable StoredPrice price) {
    Map<String, BillMeasures> shares = new BillRepository(database).sumByRole(tenant, month, price);
    Map<String, BudgetUse> uses = new TreeMap<>();
    for (StoredBudget budget : budgets) {
      uses.put(
          budget.roleId(),
          budget.evaluate(month, shares.getOrDefault(budget.roleId(), BillMeasures.ZERO), price));
    }
    return uses;
  }

  public void put(String tenant, StoredBudget budget) {
    database.put(
        "UPDATE role_budget SET monthly_limit = ?, priced = ?, warn_percent = ?, refuses = ?, managed = ?"
            + BY_ROLE,
        "INSERT INTO role_budget (monthly_limit, priced, warn_percent, refuses, managed, tenant, role_id) VALUES (?, ?, ?, ?, ?, ?, ?)",
        Double.toString(budget.limit()),
        budget.priced() ? 1 : 0,
        budget.warnPercent(),
        budget.refuses() ? 1 : 0,
        budget.managed() ? 1 : 0,
        tenant,
        budget.roleId());
  }

  public void delete(String tenant, String roleId) {
    database.transact(
        connection ->
            JdbcStatements.update(connection, "DELETE FROM role_budget" + BY_ROLE, tenant, roleId));
  }
}
