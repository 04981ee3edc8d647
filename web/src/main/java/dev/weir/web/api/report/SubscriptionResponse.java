package dev.weir.web.api.report;

import dev.weir.crds.report.ReportFormat;
import dev.weir.database.report.SubscriberState;
import org.jspecify.annotations.Nullable;

/**
 * A report that names the caller as a recipient. It omits the other recipients, the condition and
 * the runs, which only the owner may see.
 *
 * @param slug identifies the report
 * @param alert whether the report is sent only if a condition holds
 * @param suspended whether delivery is paused for all recipients
 * @param nextEpochMillis next scheduled run; null if there is none
 * @param state whether the caller receives the report, or the reason why not
 * @param link path of the dashboard or notebook; null if the caller cannot open any
 */
public record SubscriptionResponse(
    String slug,
    String title,
    String owner,
    ReportFormat format,
    boolean alert,
    boolean suspended,
    @Nullable String cron,
    @Nullable String timeZone,
    @Nullable Long nextEpochMillis,
    SubscriberState state,
    @Nullable String link) {}
