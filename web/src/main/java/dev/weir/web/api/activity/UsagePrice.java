package dev.weir.web.api.activity;

/**
 * The price of CPU time.
 *
 * @param cpuHour the amount for one hour of one CPU core
 * @param currency an ISO 4217 code
 * @param managed whether the Warehouse's {@code spec.pricing} sets it, so that the API cannot
 */
public record UsagePrice(double cpuHour, String currency, boolean managed) {}
