package dev.weir.contracts.query;

import java.time.LocalDate;

/**
 * The total resource usage of the queries that share a user, an origin (such as the console or a
 * dashboard), a ComputeCluster and a day.
 *
 * @param day the day of submission, in UTC
 * @param queries all statements, including failed ones and cache hits
 * @param unmeasuredQueries statements whose CPU time and scanned bytes are not included: the engine
 *     reports them only for queries that succeed
 */
public record QueryUsage(
    String principal,
    Origin.Kind origin,
    String cluster,
    LocalDate day,
    long queries,
    long failedQueries,
    long cacheHits,
    long unmeasuredQueries,
    long rowsReturned,
    long bytesScanned,
    long cpuMicros) {}
