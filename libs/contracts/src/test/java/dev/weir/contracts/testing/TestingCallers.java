package dev.weir.contracts.testing;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.meta.v1.Principal;

/**
 * Creates callers without a meta service. Users and roles are given by their {@linkplain Ids IDs},
 * and a plain name is an ID.
 */
public final class TestingCallers {
  private TestingCallers() {}

  public static Caller user(String tenant, String id, String displayName, String... roleIds) {
    return Caller.of(principal(tenant, id, displayName, roleIds).build());
  }

  public static Caller admin(String tenant, String id, String displayName, String... roleIds) {
    return Caller.of(principal(tenant, id, displayName, roleIds).setAdmin(true).build());
  }

  private static Principal.Builder principal(
      String tenant, String id, String displayName, String... roleIds) {
    Principal.Builder principal =
        Principal.newBuilder()
            .setTenant(tenant)
            .setId(id)
            .setName(Ids.name(id))
            .setDisplayName(displayName);
    for (String role : roleIds) {
      principal.addRoles(Ids.name(role)).putRoleRevisions(role, 0);
    }
    return principal;
  }
}
