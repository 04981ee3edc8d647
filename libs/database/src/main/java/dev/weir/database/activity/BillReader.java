package dev.weir.database.activity;

import dev.weir.contracts.bill.BillLine;
import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.PriceRepository.StoredPrice;
import java.time.InstantSource;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the bill and the budgets at the current price, for SQL, REST and admission. Thread-safe.
 */
public final class BillReader {
  private final Supplier<MetadataDatabase> database;
  private final MetaServiceCalls meta;
  private final WarehouseSettingsCache settings;
  private final InstantSource clock;

  public BillReader(
      Supplier<MetadataDatabase> database, MetaServiceBlockingStub meta, InstantSource clock) {
    this.database = database;
    this.meta = new MetaServiceCalls(meta);
    this.settings = new WarehouseSettingsCache(meta);
    this.clock = clock;
  }

  /** See {@link BillRepository#list}. */
  public List<BillLine> list(UsageFilter filter, boolean byUser) {
    return new BillRepository(database.get()).list(filter, byUser, findPrice(filter.tenant()));
  }

  /** Lists the budgets of the caller's roles, or all budgets for an administrator. */
  public List<BudgetUse> listBudgets(Caller caller) {
    Map<String, BudgetUse> budgets = evaluateBudgets(caller.tenant());
    if (budgets.isEmpty()) {
      return List.of();
    }
    Set<String> visible =
        caller.admin() ? listRoleIds(caller.tenant()) : caller.roleRevisions().keySet();
    return budgets.keySet().stream().filter(visible::contains).map(budgets::get).toList();
  }

  /** Returns the budgets by role ID, which may be that of a dropped role. */
  public Map<String, BudgetUse> evaluateBudgets(String tenant) {
    BudgetRepository repository = new BudgetRepository(database.get());
    List<BudgetRepository.StoredBudget> budgets = repository.list(tenant);
    return budgets.isEmpty()
        ? Map.of()
        : repository.evaluate(tenant, budgets, currentMonth(), findPrice(tenant));
  }

  /**
   * Returns whether a budget refuses the work of any of the users.
   *
   * @param users consumed only if a budget is exhausted
   */
  public boolean blocksAny(String tenant, Stream<Caller> users) {
    Map<String, BudgetUse> budgets = evaluateBudgets(tenant);
    List<String> roleIds =
        budgets.keySet().stream().filter(id -> budgets.get(id).blocksWork()).toList();
    return !roleIds.isEmpty()
        && users.anyMatch(user -> !user.admin() && roleIds.stream().anyMatch(user::hasRole));
  }

  public YearMonth currentMonth() {
    return YearMonth.from(clock.instant().atOffset(ZoneOffset.UTC));
  }

  public Set<String> listRoleIds(String tenant) {
    return meta
        .call(stub -> stub.listRoles(ListRolesRequest.newBuilder().setTenant(tenant).build()))
        .getRolesList()
        .stream()
        .map(Role::getId)
        .collect(Collectors.toSet());
  }

  private @Nullable StoredPrice findPrice(String tenant) {
    return new PriceRepository(database.get()).findEffective(tenant, settings.load()).orElse(null);
  }
}
