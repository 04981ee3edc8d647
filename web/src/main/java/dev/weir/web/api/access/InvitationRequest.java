package dev.weir.web.api.access;

import org.jspecify.annotations.Nullable;

/**
 * A request to create an invitation.
 *
 * @param lifetimeSeconds how long the link can be used; null for seven days
 */
public record InvitationRequest(@Nullable Long lifetimeSeconds) {}
