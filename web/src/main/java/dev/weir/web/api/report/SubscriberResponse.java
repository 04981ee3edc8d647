package dev.weir.web.api.report;

import dev.weir.database.report.SubscriberState;

/**
 * A user among the recipients of a report.
 *
 * @param state whether the user receives the report, or the reason why not
 */
public record SubscriberResponse(String name, SubscriberState state) {}
