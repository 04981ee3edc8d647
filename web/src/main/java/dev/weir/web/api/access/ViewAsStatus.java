package dev.weir.web.api.access;

/**
 * An administrator's read-only view as a user or role.
 *
 * @param name the name of the user or role
 * @param role whether {@code name} is a role
 * @param ended whether the view has expired or lost its user, role or administrator. Every request
 *     is then refused until the view is exited
 */
public record ViewAsStatus(String name, boolean role, long expiresEpochMillis, boolean ended) {}
