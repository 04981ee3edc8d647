package dev.weir.web.api.report;

import org.jspecify.annotations.Nullable;

/**
 * An entry in the report list.
 *
 * @param slug identifier used in URLs
 * @param owner the user whose privileges the queries run with
 * @param dashboard slug of the dashboard that it sends, if any
 * @param notebook slug of the notebook that it sends, if any
 * @param alert whether it is sent only if a condition holds
 * @param suspended whether delivery is paused
 * @param nextEpochMillis next scheduled run; null if only table changes trigger the report
 * @param lastRun the most recent run; null before the first
 */
public record ReportSummary(
    String slug,
    String title,
    String owner,
    @Nullable String dashboard,
    @Nullable String notebook,
    boolean alert,
    boolean suspended,
    @Nullable Long nextEpochMillis,
    @Nullable ReportRunResponse lastRun) {}
