package dev.weir.web.api.sharing;

import org.jspecify.annotations.Nullable;

/**
 * The access of one user or role to an object. Exactly one of {@code user} and {@code role} is set.
 *
 * @param editor whether the grant allows editing as well as viewing
 */
public record SharingGrant(@Nullable String user, @Nullable String role, boolean editor) {}
