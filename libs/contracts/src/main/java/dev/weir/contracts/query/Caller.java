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
 * @param displayName for people
 * @param roles names of roles, sorted
 * @param admin has every privilege whatever the roles
 * @param id see {@link Ids}
 * @param roleRevisions by role id; a revision changes when the role loses a permission
 * @param limitedBy ids of other users; the caller may only do what all of them may do too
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

  /** A caller whose user and roles are of generation 0, as the built-in administrator is. */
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

  /** The caller for a response of meta. */
  public static Caller of(Principal principal) {
    List<String> roles = List.copyOf(principal.getRolesList());
    if (principal.getId().isEmpty()) {
      // Meta still runs an older version.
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

  /** Whether this is a guest. */
  public boolean hasNoName() {
    return !admin && roles.size() == 1 && principal.equals(ROLE_PREFIX + roles.getFirst());
  }

  /** Whether the caller is a member of the role with this id. */
  public boolean hasRole(String roleId) {
    return roleRevisions.containsKey(roleId);
  }

  /** Whether the caller is the user with this id, or an administrator. */
  public boolean isAdminOr(String userId) {
    return admin || id.equals(userId);
  }

  /** A caller with the permissions that both have: this one, unless only it is an administrator. */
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
