package dev.weir.web.api.report;

import org.jspecify.annotations.Nullable;

/**
 * A subscriber's choice.
 *
 * @param subscribed false to stop receiving the report
 */
public record SubscriptionRequest(@Nullable Boolean subscribed) {}
