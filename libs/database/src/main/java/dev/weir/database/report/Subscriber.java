package dev.weir.database.report;

import dev.weir.contracts.caller.Caller;
import org.jspecify.annotations.Nullable;

/**
 * A Weir user among the recipients of a report.
 *
 * @param name the user's name, as the report specifies it
 * @param state whether the user receives the report, or the reason why not
 * @param user the user with their current privileges; null if removed or inactive
 * @param address the user's email address; null unless the state is {@code SUBSCRIBED}. Never shown
 *     to the report's owner
 */
public record Subscriber(
    String name, SubscriberState state, @Nullable Caller user, @Nullable String address) {}
