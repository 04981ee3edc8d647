package dev.weir.web.usage;

import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.role.RoleBudget;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.activity.BillReader;
import dev.weir.database.activity.BudgetRepository;
import dev.weir.database.activity.BudgetRepository.StoredBudget;
import dev.weir.web.api.activity.BudgetRequest;
import dev.weir.web.session.Administrators;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Manages the monthly budgets of roles. Members may read a budget, and administrators change it.
 * Thread-safe.
 */
public final class BudgetService {
  private static final int PERCENT = 100;

  private final BillReader bill;
  private final BudgetRepository budgets;
  private final AuditLog audit;

  public BudgetService(BillReader bill, BudgetRepository budgets, AuditLog audit) {
    this.bill = bill;
    this.budgets = budgets;
    this.audit = audit;
  }

  public List<BudgetUse> list(Caller caller) {
    return bill.listBudgets(caller);
  }

  /**
   * Returns a role's budget.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public BudgetUse read(Caller caller, String role) {
    return list(caller).stream()
        .filter(budget -> budget.role().equals(role))
        .findAny()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "There is no budget for the role '" + role + "'.",
                    "List the budgets with SHOW BUDGETS."));
  }

  /**
   * Creates or replaces a role's budget.
   *
   * @param managed whether the applier of a WarehouseRole resource sends the request
   * @throws WeirException PERMISSION_DENIED, RESOURCE_NOT_FOUND, BAD_REQUEST
   */
  public BudgetUse put(
      Caller caller, String role, @Nullable BudgetRequest request, boolean managed) {
    String id = requireEditable(caller, role, managed);
    if (request == null || (request.amount() == null) == (request.podHours() == null)) {
      throw invalid("A budget needs exactly one limit.", "Set either 'amount' or 'podHours'.");
    }
    double limit = Objects.requireNonNullElse(request.amount(), request.podHours());
    if (!(limit >= 0 && limit <= RoleBudget.LIMIT_MAX)) {
      throw invalid("The budget's limit is out of range.", "Use a number from 0 to 1,000,000,000.");
    }
    int warnPercent = Objects.requireNonNullElse(request.warnPercent(), RoleBudget.WARN_PERCENT);
    if (warnPercent < 1 || warnPercent > PERCENT) {
      throw invalid(
          "The warning level is out of range.", "Set 'warnPercent' to a number from 1 to 100.");
    }
    StoredBudget budget =
        new StoredBudget(
            id,
            limit,
            request.amount() != null,
            warnPercent,
            Boolean.TRUE.equals(request.refuse()),
            managed);
    budgets.put(caller.tenant(), budget);
    audit.record(
        caller,
        "apply",
        "Budget %s: %s %s, warnPercent %s, refuse %s"
            .formatted(
                role,
                budget.priced() ? "amount" : "podHours",
                limit,
                warnPercent,
                budget.refuses()),
        AuditLog.OK);
    deleteOrphans(caller.tenant());
    return read(caller, role);
  }

  /** Removes a role's budget, if it has one. Fails like {@link #put}. */
  public void delete(Caller caller, String role, boolean managed) {
    budgets.delete(caller.tenant(), requireEditable(caller, role, managed));
    audit.record(caller, "delete", "Budget " + role, AuditLog.OK);
  }

  /** Returns the role's ID. */
  private String requireEditable(Caller caller, String role, boolean managed) {
    Administrators.require(caller, "manage budgets");
    String id =
        bill.listRoleIds(caller.tenant()).stream()
            .filter(each -> Ids.name(each).equals(role))
            .findAny()
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.RESOURCE_NOT_FOUND,
                        "There is no role '" + role + "'.",
                        "List the roles with SHOW ROLES."));
    if (!managed
        && budgets.list(caller.tenant()).stream()
            .anyMatch(budget -> budget.managed() && budget.roleId().equals(id))) {
      throw invalid(
          "A WarehouseRole resource manages the budget of '" + role + "'.",
          "Change its spec.budget instead.");
    }
    return id;
  }

  /**
   * Reads the budgets before the roles, so that the budget of a new role is not taken for an
   * orphan.
   */
  private void deleteOrphans(String tenant) {
    List<StoredBudget> stored = budgets.list(tenant);
    Set<String> roles = bill.listRoleIds(tenant);
    stored.stream()
        .map(StoredBudget::roleId)
        .filter(id -> !roles.contains(id))
        .forEach(id -> budgets.delete(tenant, id));
  }

  private static WeirException invalid(String message, String hint) {
    return new WeirException(ErrorCode.BAD_REQUEST, message, hint);
  }
}
