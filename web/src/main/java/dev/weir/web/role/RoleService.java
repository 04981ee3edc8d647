package dev.weir.web.role;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.DeleteRoleRequest;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.Caller;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.api.RoleRequest;
import dev.weir.web.api.RoleResponse;
import dev.weir.web.catalog.MetaServiceInvoker;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Manages a tenant's roles, which the meta service stores. For administrators only. Thread-safe.
 */
public final class RoleService {
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");

  private final MetaServiceInvoker meta;
  private final AuditLog audit;

  public RoleService(MetaServiceInvoker meta, AuditLog audit) {
    this.meta = meta;
    this.audit = audit;
  }

  /** Lists all roles, sorted by name. */
  public List<RoleResponse> list(Caller caller) {
    checkAdmin(caller);
    return roles(caller).stream().map(RoleMessages::toResponse).toList();
  }

  /**
   * Returns a role.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public RoleResponse read(Caller caller, String name) {
    checkAdmin(caller);
    return roles(caller).stream()
        .filter(role -> role.getName().equals(name))
        .findFirst()
        .map(RoleMessages::toResponse)
        .orElseThrow(() -> notFound(name));
  }

  /**
   * Creates or replaces a role.
   *
   * @throws WeirException BAD_REQUEST for an invalid name or privilege, or the meta service's error
   */
  public RoleResponse put(Caller caller, String name, @Nullable RoleRequest role) {
    checkAdmin(caller);
    if (!NAME.matcher(name).matches()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'" + name + "' is not a valid role name.",
          "Use lowercase letters, digits, '-' and '.'.");
    }
    Role message = RoleMessages.toMessage(caller.tenant(), name, role);
    Role stored = meta.call(stub -> stub.putRole(message));
    audit.record(caller, "apply", "WarehouseRole " + name, AuditLog.OK);
    return RoleMessages.toResponse(stored);
  }

  /**
   * Deletes a role.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public void delete(Caller caller, String name) {
    read(caller, name);
    meta.call(
        stub ->
            stub.deleteRole(
                DeleteRoleRequest.newBuilder().setTenant(caller.tenant()).setName(name).build()));
    audit.record(caller, "delete", "WarehouseRole " + name, AuditLog.OK);
  }

  private List<Role> roles(Caller caller) {
    return meta
        .call(
            stub ->
                stub.listRoles(ListRolesRequest.newBuilder().setTenant(caller.tenant()).build()))
        .getRolesList()
        .stream()
        .sorted(Comparator.comparing(Role::getName))
        .toList();
  }

  private static void checkAdmin(Caller caller) {
    if (!caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators can manage roles.",
          "Ask an administrator of the tenant '" + caller.tenant() + "'.");
    }
  }

  private static WeirException notFound(String name) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "There is no role '" + name + "'.",
        "List the roles with GET /api/v1/roles.");
  }
}
