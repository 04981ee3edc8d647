package dev.weir.web.api.dashboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The age of the data in a query result.
 *
 * @param snapshotEpochMillis commit time of the newest snapshot read; null if no table was read
 * @param cacheHit whether the result came from the result cache
 * @param hiddenSources true if a row filter or mask read tables that the statistics omit, so that
 *     only another query detects a change; otherwise null
 */
public record Freshness(
    @Nullable Long snapshotEpochMillis,
    boolean cacheHit,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean hiddenSources) {}
