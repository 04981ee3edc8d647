package dev.weir.web.api.access;

import org.jspecify.annotations.Nullable;

/**
 * A request to create an API token.
 *
 * @param user the user that the token will authenticate; null for the caller
 * @param lifetimeSeconds token lifetime; null for 30 days
 * @param label optional user-defined label
 */
public record TokenRequest(
    @Nullable String user, @Nullable Long lifetimeSeconds, @Nullable String label) {}
