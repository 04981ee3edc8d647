package dev.weir.web.api.activity;

/**
 * A new price of CPU time.
 *
 * @param cpuHour the amount for one hour of one CPU core, from 0 to 1,000,000
 * @param currency an ISO 4217 code, such as EUR
 */
public record PriceRequest(Double cpuHour, String currency) {}
