package dev.weir.web.api.activity;

import org.jspecify.annotations.Nullable;

/**
 * A monthly budget. Exactly one of {@code amount} and {@code podHours} is set.
 *
 * @param amount in the currency of the price
 * @param warnPercent the use from which statements warn; 80 by default
 * @param refuse whether an exhausted budget refuses further work; false by default
 */
public record BudgetRequest(
    @Nullable Double amount,
    @Nullable Double podHours,
    @Nullable Integer warnPercent,
    @Nullable Boolean refuse) {}
