package dev.weir.web.api.activity;

import org.jspecify.annotations.Nullable;

/**
 * The resource usage of a set of statements.
 *
 * @param queries all statements, including failed ones and cache hits
 * @param unmeasuredQueries statements whose CPU time and scanned bytes are not included: the engine
 *     reports them only for queries that succeed
 * @param cost the CPU time multiplied by the current price; null without a price
 */
public record UsageMeasures(
    long queries,
    long failedQueries,
    long cacheHits,
    long unmeasuredQueries,
    long rowsReturned,
    long bytesScanned,
    double cpuSeconds,
    @Nullable Double cost) {}
