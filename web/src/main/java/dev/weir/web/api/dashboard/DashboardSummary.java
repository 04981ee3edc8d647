package dev.weir.web.api.dashboard;

import org.jspecify.annotations.Nullable;

/**
 * An entry in the dashboard list.
 *
 * @param slug identifier used in URLs
 * @param folder folder path shown as a breadcrumb, or null
 * @param charts number of charts
 * @param favourite whether the caller starred the dashboard
 * @param ready whether all queries were valid when the dashboard was accepted
 * @param message description of the problem; null if ready
 * @param owner the user who created the dashboard
 */
public record DashboardSummary(
    String slug,
    String title,
    @Nullable String folder,
    int charts,
    boolean favourite,
    long updatedEpochMillis,
    boolean ready,
    @Nullable String message,
    String owner) {}
