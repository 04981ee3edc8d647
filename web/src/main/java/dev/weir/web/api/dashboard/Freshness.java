package dev.weir.web.api.dashboard;

import org.jspecify.annotations.Nullable;

/**
 * The age of the data in a query result.
 *
 * @param snapshotEpochMillis commit time of the newest snapshot read; null if no table was read
 * @param cacheHit whether the result came from the result cache
 */
public record Freshness(@Nullable Long snapshotEpochMillis, boolean cacheHit) {}
