package dev.weir.web.role;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ClosedTable;
import dev.weir.contracts.meta.v1.DeleteRoleRequest;
import dev.weir.contracts.meta.v1.ListClosedTablesRequest;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.api.access.RoleRequest;
import dev.weir.web.api.access.RoleResponse;
import dev.weir.web.session.Administrators;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Manages a tenant's roles, which the meta service stores. For administrators only. Thread-safe.
 */
public final class RoleService {
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");

  private final MetaServiceCalls meta;
  private final AuditLog audit;
  private final ModelExposure exposure;

  public RoleService(MetaServiceCalls meta, AuditLog audit, ModelExposure exposure) {
    this.exposure = exposure;
    this.meta = meta;
    this.audit = audit;
  }

  /** Lists all roles, sorted by name. */
  public List<RoleResponse> list(Caller caller) {
    Administrators.require(caller, "manage roles");
    List<ClosedTable> closed = listClosed(caller, "");
    return roles(caller).stream()
        .map(role -> RoleMessages.toResponse(role, closed, List.of()))
        .toList();
  }

  /**
   * Returns a role.
   *
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public RoleResponse read(Caller caller, String name) {
    Administrators.require(caller, "manage roles");
    return find(caller, name).map(role -> describe(caller, role)).orElseThrow(() -> notFound(name));
  }

  /**
   * Creates or replaces a role, whatever its version.
   *
   * @param managed whether the applier of a WarehouseRole resource sends the request
   * @throws WeirException BAD_REQUEST for an invalid name or privilege, or the meta service's error
   */
  public RoleResponse put(Caller caller, String name, @Nullable RoleRequest role, boolean managed) {
    Administrators.require(caller, "manage roles");
    checkName(name);
    return store(
        caller,
        RoleMessages.toMessage(caller.tenant(), name, role).toBuilder().setManaged(managed));
  }

  /**
   * Replaces the version of a role that the caller has read, or creates the role if the version is
   * 0.
   *
   * @throws WeirException COMMIT_CONFLICT or ALREADY_EXISTS if the role has another version;
   *     BAD_REQUEST if a resource manages it
   */
  public RoleResponse edit(Caller caller, String name, @Nullable RoleRequest role, long version) {
    Administrators.require(caller, "manage roles");
    // CREATE ROLE accepts more names than a resource, and those roles can be edited too.
    if (version == 0 || !requireUnmanaged(caller, name)) {
      checkName(name);
    }
    return store(
        caller,
        RoleMessages.toMessage(caller.tenant(), name, role).toBuilder()
            .setExpectedVersion(version));
  }

  private static void checkName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'" + name + "' is not a valid role name.",
          "Use lowercase letters, digits, '-' and '.'.");
    }
  }

  private RoleResponse store(Caller caller, Role.Builder role) {
    Role before = find(caller, role.getName()).orElse(Role.getDefaultInstance());
    Role stored = meta.call(stub -> stub.putRole(role.build()));
    audit.record(caller, "apply", RoleChange.describe(before, stored), AuditLog.OK);
    return describe(caller, stored);
  }

  private RoleResponse describe(Caller caller, Role role) {
    return RoleMessages.toResponse(
        role, listClosed(caller, role.getName()), exposure.listWarnings(caller, role));
  }

  /** Lists the tables that are closed to a role or, if the name is empty, to any role. */
  private List<ClosedTable> listClosed(Caller caller, String role) {
    return meta.call(
            stub ->
                stub.listClosedTables(
                    ListClosedTablesRequest.newBuilder()
                        .setTenant(caller.tenant())
                        .setRole(role)
                        .build()))
        .getTablesList();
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

  /** Returns whether the role exists, and fails if an applier would overwrite a change to it. */
  private boolean requireUnmanaged(Caller caller, String name) {
    Optional<Role> stored = find(caller, name);
    if (stored.filter(Role::getManaged).isPresent()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A WarehouseRole resource manages the role '" + name + "'.",
          "Change the resource instead.");
    }
    return stored.isPresent();
  }

  private Optional<Role> find(Caller caller, String name) {
    return roles(caller).stream().filter(role -> role.getName().equals(name)).findFirst();
  }

  private static WeirException notFound(String name) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "There is no role '" + name + "'.",
        "List the roles with GET /api/v1/roles.");
  }
}
