package dev.weir.contracts.bill;

/**
 * The cumulative time of a cluster's pods. A lost or repeated reading therefore changes no total.
 *
 * @param sinceEpochMillis when the counters were zero; another value means that they restarted
 * @param coreSeconds {@code podSeconds} weighted by the requested CPU cores
 */
public record PodTimeReading(
    long sinceEpochMillis, long timeEpochMillis, double podSeconds, double coreSeconds) {}
