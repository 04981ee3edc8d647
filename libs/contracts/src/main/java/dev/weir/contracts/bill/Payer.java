package dev.weir.contracts.bill;

import dev.weir.contracts.caller.Caller;

/**
 * The principal and the team that are billed for work. The work counts for the budgets of the
 * principal's roles.
 *
 * @param team a Kubernetes namespace or {@link BillLine#NO_TEAM}
 */
public record Payer(Caller caller, String team) {}
