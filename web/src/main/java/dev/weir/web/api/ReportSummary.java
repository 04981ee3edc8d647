package dev.weir.web.api;

import org.jspecify.annotations.Nullable;

/**
 * An entry in the report list.
 *
 * @param slug identifier used in URLs
 * @param owner the user whose privileges the queries run with
 * @param suspended whether delivery is paused
 * @param nextEpochMillis next scheduled run; null if only table changes trigger the report
 * @param lastRun the most recent run; null before the first
 */
public record ReportSummary(
    String slug,
    String title,
    String owner,
    boolean suspended,
    @Nullable Long nextEpochMillis,
    @Nullable ReportRunResponse lastRun) {}
