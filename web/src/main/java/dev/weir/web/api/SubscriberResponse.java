package dev.weir.web.api;

import dev.weir.database.SubscriberState;

/**
 * A user among the recipients of a report.
 *
 * @param state whether the user receives the report, or the reason why not
 */
public record SubscriberResponse(String name, SubscriberState state) {}
