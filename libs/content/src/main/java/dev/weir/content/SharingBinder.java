package dev.weir.content;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.database.content.Sharing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Replaces the names in grants with IDs. Calls meta only for a new grant. Single-use. */
public final class SharingBinder {
  private final UserDirectory directory;
  private final String tenant;
  private @Nullable UnaryOperator<String> roleIds;
  private @Nullable Map<String, String> userIds;

  private SharingBinder(UserDirectory directory, String tenant) {
    this.directory = directory;
    this.tenant = tenant;
  }

  /**
   * Binds {@code wanted}, retaining the IDs of the grants in {@code stored}.
   *
   * @throws WeirException INVALID_RESOURCE if a new grant names an unknown user
   */
  public static Sharing bind(
      UserDirectory directory, String tenant, Sharing wanted, Sharing stored) {
    SharingBinder binder = new SharingBinder(directory, tenant);
    return wanted.bind(
        stored, grant -> grant.user() ? binder.userId(grant.id()) : binder.roleId(grant.id()));
  }

  private String roleId(String name) {
    if (roleIds == null) {
      roleIds = directory.loadRoleIds(tenant);
    }
    return roleIds.apply(name);
  }

  private String userId(String name) {
    if (userIds == null) {
      userIds = new HashMap<>();
      for (Caller user : directory.list(tenant)) {
        userIds.put(user.principal(), user.id());
      }
    }
    String id = userIds.get(name);
    if (id == null) {
      throw Problems.toException(
          List.of(
              Problem.of(
                  "spec.grants",
                  "there is no user \"" + name + "\"",
                  "create or invite the user first, or remove the grant")));
    }
    return id;
  }
}
