package dev.weir.web.api.access;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A change of a user. A null field leaves its value unchanged, so concurrent changes of different
 * fields or roles all take effect.
 *
 * @param email empty to remove the address
 * @param disabled disabling revokes the user's tokens, sessions and invitation
 * @param attributes the attributes to set, each a string or a list of strings. An empty list
 *     removes the attribute
 */
public record UserChange(
    @Nullable String displayName,
    @Nullable String email,
    @Nullable Boolean admin,
    @Nullable Boolean disabled,
    @Nullable List<String> addRoles,
    @Nullable List<String> removeRoles,
    @Nullable Map<String, Object> attributes) {}
