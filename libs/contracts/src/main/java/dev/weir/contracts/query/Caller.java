package dev.weir.contracts.query;

import dev.weir.contracts.meta.v1.Principal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The principal of a request or job, with its roles at the time that it was loaded from meta.
 *
 * @param tenant name of the tenant
 * @param principal the user's name; stored references use {@code id}
 * @param displayName the name shown in the UI
 * @param roles role names, sorted
 * @param admin whether the caller has every privilege, regardless of roles
 * @param id see {@link Ids}
 * @param roleRevisions revisions by role ID; a revision changes when the role loses a permission
 * @param limitedBy IDs of other users; the caller may do only what all of these users may do too
 * @param tokenId the token that authenticated the request; empty if there is none
 */
public record Caller(
    String tenant,
    String principal,
    String displayName,
    List<String> roles,
    boolean admin,
    String id,
    Map<String, Long> roleRevisions,
    List<String> limitedBy,
    String tokenId) {
  /** The prefix of a guest principal, which has the permissions of one role: {@code role/sales}. */
  public static final String ROLE_PREFIX = "role/";

  /**
   * Creates a caller whose user ID and role IDs equal their names (generation 0; see {@link Ids}),
   * as for the built-in administrator.
   */
  public Caller(
      String tenant, String principal, String displayName, List<String> roles, boolean admin) {
    this(
        tenant,
        principal,
        displayName,
        roles,
        admin,
        principal,
        roles.stream().distinct().collect(Collectors.toMap(role -> role, role -> 0L)),
        List.of(),
        "");
  }

  /** Converts a principal returned by the meta service. */
  public static Caller of(Principal principal) {
    List<String> roles = List.copyOf(principal.getRolesList());
    if (principal.getId().isEmpty()) {
      // An older version of the meta service returns no IDs, so use the names as IDs.
      return new Caller(
          principal.getTenant(),
          principal.getName(),
          principal.getDisplayName(),
          roles,
          principal.getAdmin());
    }
    return new Caller(
        principal.getTenant(),
        principal.getName(),
        principal.getDisplayName(),
        roles,
        principal.getAdmin(),
        principal.getId(),
        principal.getRoleRevisionsMap(),
        List.of(),
        principal.getTokenId());
  }

  /** Returns whether this is a guest principal, which represents a role rather than a user. */
  public boolean hasGuestName() {
    return !admin && roles.size() == 1 && principal.equals(ROLE_PREFIX + roles.getFirst());
  }

  /** Returns whether the caller is a member of the role with this ID. */
  public boolean hasRole(String roleId) {
    return roleRevisions.containsKey(roleId);
  }

  /** Returns whether the caller is an administrator or the user with this ID. */
  public boolean isAdminOr(String userId) {
    return admin || id.equals(userId);
  }

  /**
   * Returns a caller that has only the permissions common to this caller and {@code other}. The
   * result has this caller's identity. The exception is an administrator limited by a
   * non-administrator, for whom the result is {@code other}.
   */
  public Caller limitedBy(Caller other) {
    if (other.admin) {
      return this;
    }
    if (admin) {
      return other;
    }
    List<String> limits =
        Stream.of(limitedBy, other.limitedBy, List.of(other.id))
            .flatMap(List::stream)
            .filter(limit -> !limit.equals(id))
            .distinct()
            .toList();
    return limits.isEmpty()
        ? this
        : new Caller(
            tenant, principal, displayName, roles, false, id, roleRevisions, limits, tokenId);
  }
}
