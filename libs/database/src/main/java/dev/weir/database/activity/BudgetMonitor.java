package dev.weir.database.activity;

import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.bill.BudgetUse.BudgetState;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.task.PeriodicTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Evaluates a tenant's budgets in the background, so that no request waits for the database. While
 * the database is unavailable, the last result applies until its month ends. Thread-safe.
 */
public final class BudgetMonitor implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration INTERVAL_MAX = Duration.ofSeconds(30);

  /** The pause as a multiple of an evaluation's duration, which bounds the load of many budgets. */
  private static final int PAUSE_FACTOR = 10;

  private final BillReader bill;
  private final String tenant;
  private final PeriodicTask task;
  private volatile Map<String, BudgetUse> alerts = Map.of();

  public BudgetMonitor(BillReader bill, String tenant) {
    this.bill = bill;
    this.tenant = tenant;
    this.task = PeriodicTask.paced("budgets", INTERVAL, this::evaluate).startNow();
  }

  private Duration evaluate() {
    long start = System.nanoTime();
    Map<String, BudgetUse> found = new HashMap<>(bill.evaluateBudgets(tenant));
    // The first call may have spent its time on opening the database.
    long pause = found.isEmpty() ? 0 : (System.nanoTime() - start) * PAUSE_FACTOR;
    found
        .values()
        .removeIf(
            budget -> budget.state() == BudgetState.OK || budget.state() == BudgetState.NO_PRICE);
    alerts = found;
    return Duration.ofNanos(Math.clamp(pause, INTERVAL.toNanos(), INTERVAL_MAX.toNanos()));
  }

  /** Implements {@link dev.weir.contracts.bill.WorkMeter#listAlerts}. */
  public List<BudgetUse> listAlerts(Caller caller) {
    Map<String, BudgetUse> known = alerts;
    if (known.isEmpty() || !caller.tenant().equals(tenant)) {
      return List.of();
    }
    String month = bill.currentMonth().toString();
    return caller.roleRevisions().keySet().stream()
        .sorted()
        .map(known::get)
        .filter(budget -> budget != null && budget.month().equals(month))
        .toList();
  }

  @Override
  public void close() {
    // An interrupt would close the file of an embedded database.
    task.stop();
  }
}
