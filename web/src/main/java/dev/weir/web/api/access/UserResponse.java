package dev.weir.web.api.access;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A user, as administrators see it.
 *
 * @param email null if no address is set
 * @param admin whether the user was made an administrator in Weir
 * @param groupAdmin whether only a group of the identity provider makes the user an administrator
 * @param builtIn whether this is the administrator that Weir's own components use
 * @param singleSignOn whether the identity provider authenticates the user
 * @param roles the roles that list the user as a member
 * @param groupRoles the roles that the user has only through groups of the identity provider
 * @param attributes the attributes that an administrator has set
 * @param claimAttributes the attributes that the user has only through claims of the identity
 *     provider
 * @param tokens the number of the user's valid tokens
 * @param revokedIssuers the {@link TokenResponse#revokedIssuers} of those tokens
 * @param invitationExpiresEpochMillis when the user's unused invitation expires or has expired;
 *     null if there is none
 */
public record UserResponse(
    String name,
    String displayName,
    @Nullable String email,
    boolean admin,
    boolean groupAdmin,
    boolean builtIn,
    boolean disabled,
    boolean singleSignOn,
    List<String> roles,
    List<String> groupRoles,
    Map<String, List<String>> attributes,
    Map<String, List<String>> claimAttributes,
    int tokens,
    List<String> revokedIssuers,
    @Nullable Long invitationExpiresEpochMillis) {}
