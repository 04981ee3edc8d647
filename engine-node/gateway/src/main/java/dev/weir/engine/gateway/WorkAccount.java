package dev.weir.engine.gateway;

import dev.weir.contracts.bill.BudgetUse;
import dev.weir.contracts.bill.MeteredWork;
import dev.weir.contracts.bill.WorkMeter;
import dev.weir.contracts.bill.Workload;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.engine.session.QueryContext;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks one query or write against its caller's budgets, and charges its slot time to the bill.
 */
record WorkAccount(
    WorkMeter meter,
    QueryContext context,
    String cluster,
    Workload workload,
    @Nullable String table) {
  private static final String STREAM_ORIGIN = "stream/";

  WorkAccount {
    Origin origin = context.origin();
    // A Stream loads files and snapshots with ordinary statements.
    if (origin.kind() == Origin.Kind.SYSTEM
        && origin.name() != null
        && origin.name().startsWith(STREAM_ORIGIN)) {
      workload = Workload.STREAM;
    }
  }

  WorkAccount(WorkMeter meter, QueryContext context, String cluster, Workload workload) {
    this(meter, context, cluster, workload, null);
  }

  /**
   * Must precede the admission queue, so that refused work resumes no cluster. Streamed rows have
   * been acknowledged, and are applied regardless of budgets.
   *
   * @throws WeirException BUDGET_EXCEEDED
   */
  void checkBudgets(Consumer<Warning> warn) {
    Caller caller = context.caller();
    if (workload == Workload.STREAM) {
      return;
    }
    meter.requireBudget(caller);
    for (BudgetUse budget : meter.listAlerts(caller.actor())) {
      if (isReadByCallerOnly()) {
        warn.accept(
            WarningCode.BUDGET.of(
                "Budget: " + budget.describe() + ". SHOW BUDGETS lists the figures."));
      }
    }
  }

  /** The warnings of charts, cells and reports concern their values, and reach other users. */
  private boolean isReadByCallerOnly() {
    return switch (context.origin().kind()) {
      case CONSOLE, CLI, REST, FLIGHT_SQL, POSTGRES, MCP, PREVIEW, EXPORT, JOB ->
          !context.caller().hasGuestName();
      case DASHBOARD, NOTEBOOK, REPORT, WEB, SYSTEM -> false;
    };
  }

  void charge(Duration busy) {
    meter.record(
        new MeteredWork(
            context.caller().actor(),
            context.origin(),
            cluster,
            workload,
            Instant.now(),
            busy,
            table));
  }
}
