package dev.weir.web.api.activity;

import org.jspecify.annotations.Nullable;

/**
 * The usage of one user, cluster, origin, day, dashboard, notebook or report.
 *
 * @param key a name, a day, or {@code namespace/name}; empty for usage that an earlier release
 *     recorded without its dashboard, notebook or report
 * @param slug null unless the group is an existing object that the caller may view
 * @param title null if {@code slug} is
 */
public record UsageGroup(
    String key, @Nullable String slug, @Nullable String title, UsageMeasures usage) {}
