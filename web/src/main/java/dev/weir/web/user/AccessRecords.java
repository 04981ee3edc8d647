package dev.weir.web.user;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.ListTokensRequest;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.TokenInfo;
import java.util.List;
import java.util.Optional;

/** Reads a tenant's users, roles and tokens from the meta service. Thread-safe. */
final class AccessRecords {
  private final MetaServiceCalls meta;

  AccessRecords(MetaServiceCalls meta) {
    this.meta = meta;
  }

  /** Lists all users, including the disabled ones, sorted by name. */
  List<Principal> listUsers(String tenant) {
    return principals(tenant, "");
  }

  Optional<Principal> findUser(String tenant, String name) {
    return principals(tenant, name).stream()
        .filter(user -> user.getName().equals(name) && !Caller.of(user).hasGuestName())
        .filter(user -> !Teams.isTeam(user.getId()))
        .findFirst();
  }

  /**
   * Returns a user.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  Principal requireUser(String tenant, String name) {
    return findUser(tenant, name)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.RESOURCE_NOT_FOUND,
                    "There is no user '" + name + "'.",
                    "List the users with GET /api/v1/users."));
  }

  List<Role> listRoles(String tenant) {
    return meta.call(
            stub -> stub.listRoles(ListRolesRequest.newBuilder().setTenant(tenant).build()))
        .getRolesList();
  }

  /** Lists the tokens that have not expired at {@code now}. */
  List<TokenInfo> listValidTokens(String tenant, long now) {
    return meta
        .call(stub -> stub.listTokens(ListTokensRequest.newBuilder().setTenant(tenant).build()))
        .getTokensList()
        .stream()
        .filter(token -> token.getExpiresEpochMillis() == 0 || token.getExpiresEpochMillis() > now)
        .toList();
  }

  private List<Principal> principals(String tenant, String name) {
    ListPrincipalsRequest request =
        ListPrincipalsRequest.newBuilder().setTenant(tenant).setName(name).build();
    return meta.call(stub -> stub.listPrincipals(request)).getPrincipalsList();
  }
}
