package dev.weir.server.component;

import dev.weir.contracts.bill.BillLine;
import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.bill.MeteredWork;
import dev.weir.contracts.bill.WorkMeter;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.QueryUsage;
import dev.weir.database.activity.BillReader;
import dev.weir.database.activity.BudgetMonitor;
import dev.weir.database.activity.QueryHistory;
import dev.weir.database.activity.UsageFilter;
import dev.weir.database.activity.WorkLog;
import dev.weir.engine.command.UsageSource;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;

/** Connects a gateway's engine to the usage, the bill and the budgets in the metadata DB. */
final class GatewayBilling implements WorkMeter, UsageSource, AutoCloseable {
  private final QueryHistory history;
  private final BillReader bill;
  private final WorkLog log;
  private final BudgetMonitor budgets;

  GatewayBilling(GatewayComponent.Adapters adapters) {
    this.history = adapters.history();
    this.bill = new BillReader(adapters.database(), adapters.meta(), InstantSource.system());
    this.log = history.openWorkLog(new PayerDirectory(adapters.meta())::load);
    this.budgets = new BudgetMonitor(bill, ProcessComponents.SERVICE.tenant());
  }

  @Override
  public void record(MeteredWork work) {
    log.record(work);
  }

  @Override
  public List<BudgetUse> listAlerts(Caller caller) {
    return budgets.listAlerts(caller);
  }

  @Override
  public List<QueryUsage> listUsage(Caller caller) {
    return history.listUsage(caller);
  }

  @Override
  public List<BillLine> listBill(Caller caller, boolean byUser) {
    log.flush();
    return bill.list(
        new UsageFilter(
            caller.tenant(),
            LocalDate.EPOCH,
            LocalDate.MAX,
            caller.admin() ? null : caller.id(),
            null,
            null,
            null,
            null),
        byUser);
  }

  @Override
  public List<BudgetUse> listBudgets(Caller caller) {
    log.flush();
    return bill.listBudgets(caller);
  }

  @Override
  public void close() {
    budgets.close();
    log.close();
  }
}
