package dev.weir.web.api.access;

import org.jspecify.annotations.Nullable;

/**
 * A request to create an invitation.
 *
 * @param lifetimeSeconds how long the link can be used; null for seven days
 * @param mail false to only return the link; by default it is also mailed if possible
 */
public record InvitationRequest(@Nullable Long lifetimeSeconds, @Nullable Boolean mail) {}
