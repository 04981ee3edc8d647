package dev.weir.web.user;

import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.TokenInfo;
import dev.weir.database.session.Invitation;
import dev.weir.web.api.access.UserResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Combines users with their roles, tokens and invitations. Pure functions. */
final class UserList {
  /** The administrator with whose token the operator and Weir's own jobs run. */
  static final String BUILT_IN_ADMIN = "admin";

  private UserList() {}

  static List<UserResponse> of(
      List<Principal> users, List<Role> roles, List<TokenInfo> tokens, List<Invitation> pending) {
    Map<String, List<String>> memberships = new HashMap<>();
    for (Role role : roles) {
      for (String member : role.getMembersList()) {
        memberships.computeIfAbsent(member, name -> new ArrayList<>()).add(role.getName());
      }
    }
    Map<String, List<TokenInfo>> tokensByUser =
        tokens.stream().collect(Collectors.groupingBy(TokenInfo::getPrincipal));
    Map<String, Long> invited = new HashMap<>();
    pending.forEach(each -> invited.put(each.userId(), each.expiresEpochMillis()));
    return users.stream()
        .map(
            user ->
                toResponse(
                    user,
                    memberships.getOrDefault(user.getName(), List.of()),
                    tokensByUser.getOrDefault(user.getName(), List.of()),
                    invited.get(user.getId())))
        .toList();
  }

  private static UserResponse toResponse(
      Principal user,
      List<String> roles,
      List<TokenInfo> tokens,
      @Nullable Long invitationExpires) {
    Map<String, List<String>> claimed = new TreeMap<>(UserAttributes.of(user));
    claimed.keySet().removeAll(user.getAssignedAttributesMap().keySet());
    return new UserResponse(
        user.getName(),
        user.getDisplayName(),
        user.getEmail().isEmpty() ? null : user.getEmail(),
        user.getAdminGranted(),
        user.getAdmin() && !user.getAdminGranted(),
        user.getName().equals(BUILT_IN_ADMIN),
        user.getDisabled(),
        user.getSingleSignOn(),
        roles,
        user.getRolesList().stream().filter(role -> !roles.contains(role)).toList(),
        UserAttributes.decode(user.getAssignedAttributesMap()),
        claimed,
        tokens.size(),
        tokens.stream()
            .flatMap(token -> token.getRevokedIssuersList().stream())
            .distinct()
            .sorted()
            .toList(),
        invitationExpires);
  }
}
