package dev.weir.meta.access;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.meta.state.v1.RoleRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A principal with the grants of all its roles. Immutable.
 *
 * @param principal the principal as meta returns it
 * @param grants the grants of all its roles
 */
public record Subject(Principal principal, List<ResolvedGrant> grants) {
  /** Any of these privileges makes a relation visible to the principal. */
  private static final Set<Privilege> ON_RELATIONS =
      Set.of(
          Privilege.SELECT,
          Privilege.INSERT,
          Privilege.UPDATE,
          Privilege.DELETE,
          Privilege.ALTER,
          Privilege.DROP);

  public Subject {
    grants = List.copyOf(grants);
  }

  /** Returns a subject that has the name and the grants of a role. */
  public static Subject ofRole(String name, RoleRecord role) {
    return new Subject(
        Principal.newBuilder().setName(name).build(),
        role.getGrantsList().stream().map(grant -> ResolvedGrant.of(name, grant)).toList());
  }

  public String tenant() {
    return principal.getTenant();
  }

  /**
   * Returns the policy that is declared for a name. Reading a relation needs {@link
   * RelationPolicy}.
   */
  public Policy policy(List<String> object) {
    if (principal.getAdmin()) {
      return PolicyCombiner.ADMIN;
    }
    return PolicyCombiner.of(
        grants.stream().filter(grant -> grant.object().covers(object)).toList());
  }

  /**
   * Returns whether the principal has a privilege on the relation or namespace with this qualified
   * name.
   */
  public boolean hasPrivilege(Privilege privilege, List<String> object) {
    return principal.getAdmin()
        || grants.stream()
            .anyMatch(g -> g.privileges().contains(privilege) && g.object().covers(object));
  }

  /**
   * Returns the subject as it will be after relations are renamed or dropped.
   *
   * @param moves the new qualified names by old name; an empty name for a dropped relation
   */
  public Subject after(Map<List<String>, List<String>> moves) {
    List<ResolvedGrant> moved = new ArrayList<>();
    for (ResolvedGrant grant : grants) {
      List<String> target = grant.bound() ? moves.get(grant.object().levels()) : null;
      if (target == null) {
        moved.add(grant);
      } else if (!target.isEmpty()) {
        moved.add(grant.with(new ObjectName(target), grant.columnMasks()));
      }
    }
    return new Subject(principal, moved);
  }

  /** Returns whether a policy makes its relation visible to the principal. */
  public static boolean makesVisible(Policy policy) {
    return policy.getPrivilegesList().stream().anyMatch(ON_RELATIONS::contains);
  }

  /**
   * Returns whether the namespace is visible to the principal, because a grant covers it or an
   * object inside it.
   */
  public boolean canSeeNamespace(List<String> namespace) {
    return principal.getAdmin()
        || grants.stream()
            .anyMatch(
                grant -> grant.object().covers(namespace) || grant.object().isInside(namespace));
  }
}
