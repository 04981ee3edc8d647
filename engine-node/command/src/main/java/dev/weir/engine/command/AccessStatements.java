package dev.weir.engine.command;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WarningCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.ChangeRoleRequest;
import dev.weir.contracts.meta.v1.DeletePrincipalRequest;
import dev.weir.contracts.meta.v1.DeleteRoleRequest;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.ListTokensRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.PrivilegeChange;
import dev.weir.contracts.meta.v1.PutPrincipalRequest;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.RolePrivileges;
import dev.weir.contracts.meta.v1.StageChangeRequest;
import dev.weir.contracts.meta.v1.TokenInfo;
import dev.weir.engine.analyzer.command.AccessCommand;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.NearestName;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Runs the statements that manage users, roles and privileges. Administrators only. Thread-safe.
 */
final class AccessStatements {
  private final MetaServiceCalls meta;
  private final TableAccess access;

  AccessStatements(MetaServiceCalls meta, TableAccess access) {
    this.meta = meta;
    this.access = access;
  }

  CommandOutput run(AccessCommand command, QueryContext context, Progress progress) {
    TableAccess.requireAdmin(context.caller(), command.kind());
    Caller caller = context.caller();
    return switch (command) {
      case AccessCommand.CreateRole create -> createRole(create, caller);
      case AccessCommand.DropRole drop -> dropRole(drop, caller);
      case AccessCommand.CreateUser create -> createUser(create, caller);
      case AccessCommand.AlterUser alter -> AttributeStatements.alter(meta, alter, caller);
      case AccessCommand.DropUser drop -> dropUser(drop, caller);
      case AccessCommand.ChangeGrant change -> changeGrant(change, context, progress);
      case AccessCommand.ChangeMembership change -> changeMembership(change, caller);
    };
  }

  private CommandOutput createRole(AccessCommand.CreateRole create, Caller caller) {
    Role role = Role.newBuilder().setTenant(caller.tenant()).setName(create.role()).build();
    return create("role " + create.role(), create.ifNotExists(), stub -> stub.createRole(role));
  }

  private CommandOutput dropRole(AccessCommand.DropRole drop, Caller caller) {
    if (drop.ifExists()
        && roles(caller).stream().noneMatch(role -> role.getName().equals(drop.role()))) {
      return CommandOutput.status("role " + drop.role() + " does not exist");
    }
    requireRole(drop.role(), caller);
    DeleteRoleRequest request =
        DeleteRoleRequest.newBuilder().setTenant(caller.tenant()).setName(drop.role()).build();
    meta.call(stub -> stub.deleteRole(request));
    return CommandOutput.status("role " + drop.role() + " dropped");
  }

  private CommandOutput createUser(AccessCommand.CreateUser create, Caller caller) {
    PutPrincipalRequest request =
        PutPrincipalRequest.newBuilder()
            .setOnlyNew(true)
            .setPrincipal(
                Principal.newBuilder()
                    .setTenant(caller.tenant())
                    .setName(create.user())
                    .setDisplayName(create.user())
                    .setAdmin(create.admin()))
            .build();
    return create(
        "user " + create.user(), create.ifNotExists(), stub -> stub.putPrincipal(request));
  }

  /**
   * Creates a user or role. The meta service detects duplicates, so exactly one of two concurrent
   * attempts creates the object.
   */
  private CommandOutput create(
      String description, boolean ifNotExists, Function<MetaServiceBlockingStub, ?> call) {
    try {
      meta.call(call);
      return CommandOutput.status(description + " created");
    } catch (WeirException failure) {
      if (failure.code() != ErrorCode.ALREADY_EXISTS) {
        throw failure;
      }
      if (!ifNotExists) {
        throw new WeirException(
            ErrorCode.ALREADY_EXISTS,
            description + " already exists",
            "Choose another name.",
            failure);
      }
      return CommandOutput.status(description + " already exists");
    }
  }

  private CommandOutput dropUser(AccessCommand.DropUser drop, Caller caller) {
    if (drop.user().equals(caller.principal())) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "you cannot drop your own user",
          "Ask another administrator to drop your user.");
    }
    if (!users(caller).contains(drop.user())) {
      if (drop.ifExists()) {
        return CommandOutput.status("user " + drop.user() + " does not exist");
      }
      requireUser(drop.user(), caller);
    }
    DeletePrincipalRequest request =
        DeletePrincipalRequest.newBuilder().setTenant(caller.tenant()).setName(drop.user()).build();
    meta.call(stub -> stub.deletePrincipal(request));
    return CommandOutput.status(
        "user " + drop.user() + " dropped" + describeInvited(drop.user(), caller));
  }

  /** Names the users whose tokens have outlived the dropped user, who may know their secrets. */
  private String describeInvited(String dropped, Caller caller) {
    ListTokensRequest request = ListTokensRequest.newBuilder().setTenant(caller.tenant()).build();
    List<String> users =
        meta.call(stub -> stub.listTokens(request)).getTokensList().stream()
            .filter(token -> token.getRevokedIssuersList().contains(dropped))
            .map(TokenInfo::getPrincipal)
            .distinct()
            .sorted()
            .toList();
    return users.isEmpty()
        ? ""
        : "; tokens from this user's invitations remain for " + String.join(", ", users);
  }

  private CommandOutput changeGrant(
      AccessCommand.ChangeGrant change, QueryContext context, Progress progress) {
    Caller caller = context.caller();
    requireRoles(change.roles(), caller);
    String object = object(change, context);
    if (!change.objectIsTable() && !change.object().isEmpty()) {
      // Grants are case-sensitive, and one may also exist under the name as written.
      Namespace written = Namespace.of(change.object().toArray(String[]::new));
      var closest = access.listClosestNamespaces(written, context);
      if (!change.grant() && closest.size() > 1 && hasGrant(change.roles(), object, caller)) {
        progress.warn(
            WarningCode.INCOMPLETE.of(
                "Grants on the namespaces that differ from %s only in case remain. To revoke one, write the name in its case."
                    .formatted(object)));
        return changeGrant(change, object, caller);
      }
      var meant =
          change.grant() ? closest.stream().findFirst() : access.findNamespace(written, context);
      String existing =
          meant.map(found -> SqlText.grantObject(found.getLevelsList())).orElse(object);
      if (!existing.equals(object) && change.grant()) {
        progress.warn(
            WarningCode.NO_EFFECT.of(
                "The grant on %s does not apply to the namespace %s. Write the name in that case."
                    .formatted(object, existing)));
      } else if (!existing.equals(object)) {
        changeGrant(change, existing, caller);
      }
    }
    return changeGrant(change, object, caller);
  }

  private CommandOutput changeGrant(
      AccessCommand.ChangeGrant change, String object, Caller caller) {
    PrivilegeChange privileges =
        PrivilegeChange.newBuilder()
            .setObject(object)
            .addAllPrivileges(change.privileges())
            .build();
    if (caller.inTransaction() || change.roles().size() > 1) {
      // Without a transaction, meta applies a staged change at once, for all roles or for none.
      StageChangeRequest request =
          StageChangeRequest.newBuilder()
              .setScope(Scopes.of(caller))
              .setPrivileges(
                  RolePrivileges.newBuilder()
                      .addAllRoles(change.roles())
                      .setChange(privileges)
                      .setRevoke(!change.grant()))
              .build();
      meta.call(stub -> stub.stageChange(request));
    } else {
      ChangeRoleRequest.Builder request = changeOf(change.roles().getFirst(), caller);
      change(change.grant() ? request.addGrant(privileges) : request.addRevoke(privileges));
    }
    return CommandOutput.status(
        (change.grant() ? "granted " : "revoked ")
            + list(change.privileges())
            + " on "
            + MacroNames.shown(object)
            + (change.grant() ? " to " : " from ")
            + (change.roles().size() == 1 ? "role " : "roles ")
            + String.join(", ", change.roles()));
  }

  private String object(AccessCommand.ChangeGrant change, QueryContext context) {
    List<String> levels = change.object();
    if (levels.isEmpty()) {
      return "*";
    }
    if (!change.objectIsTable()) {
      return SqlText.grantObject(levels);
    }
    TableIdentifier name = TableIdentifier.of(levels.toArray(String[]::new));
    TableIdentifier full =
        change.grant()
            ? TableAccess.identifier(access.relation(name, context))
            : access
                .find(name, context)
                .map(TableAccess::identifier)
                .orElseGet(() -> TableAccess.qualified(name, context));
    List<String> object = new ArrayList<>(List.of(full.namespace().levels()));
    if (Scopes.isTemporary(object)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          full + " is a temporary table, which only its session can use",
          "Qualify the name if you mean a permanent table.");
    }
    object.add(full.name());
    return SqlText.grantObject(object);
  }

  private CommandOutput changeMembership(AccessCommand.ChangeMembership change, Caller caller) {
    requireRole(change.role(), caller);
    ChangeRoleRequest.Builder request = changeOf(change.role(), caller);
    if (change.grant()) {
      requireUser(change.user(), caller);
      change(request.addAddMembers(change.user()));
    } else {
      change(request.addRemoveMembers(change.user()));
      if (hasRole(change.user(), change.role(), caller)) {
        return CommandOutput.status(
            "%s still has the role %s through a group; remove the user from that group at the identity provider"
                .formatted(change.user(), change.role()));
      }
    }
    return CommandOutput.status(
        change.user()
            + (change.grant() ? " has" : " no longer has")
            + " the role "
            + change.role());
  }

  private boolean hasGrant(List<String> roles, String object, Caller caller) {
    return roles(caller).stream()
        .filter(role -> roles.contains(role.getName()))
        .flatMap(role -> role.getGrantsList().stream())
        .anyMatch(grant -> grant.getObject().equals(object));
  }

  private boolean hasRole(String user, String role, Caller caller) {
    ListPrincipalsRequest request =
        ListPrincipalsRequest.newBuilder().setTenant(caller.tenant()).setName(user).build();
    return meta.call(stub -> stub.listPrincipals(request)).getPrincipalsList().stream()
        .anyMatch(found -> found.getName().equals(user) && found.getRolesList().contains(role));
  }

  private static ChangeRoleRequest.Builder changeOf(String role, Caller caller) {
    return ChangeRoleRequest.newBuilder().setTenant(caller.tenant()).setName(role);
  }

  private void change(ChangeRoleRequest.Builder request) {
    meta.call(stub -> stub.changeRole(request.build()));
  }

  private List<Role> roles(Caller caller) {
    ListRolesRequest request = ListRolesRequest.newBuilder().setTenant(caller.tenant()).build();
    return meta.call(stub -> stub.listRoles(request)).getRolesList();
  }

  private void requireRole(String name, Caller caller) {
    requireRoles(List.of(name), caller);
  }

  private void requireRoles(List<String> names, Caller caller) {
    List<String> roles = roles(caller).stream().map(Role::getName).toList();
    for (String name : names) {
      if (!roles.contains(name)) {
        throw notFound("role", name, roles);
      }
    }
  }

  private List<String> users(Caller caller) {
    ListPrincipalsRequest request =
        ListPrincipalsRequest.newBuilder().setTenant(caller.tenant()).build();
    return meta.call(stub -> stub.listPrincipals(request)).getPrincipalsList().stream()
        .map(Principal::getName)
        .toList();
  }

  private void requireUser(String name, Caller caller) {
    List<String> users = users(caller);
    if (!users.contains(name)) {
      throw notFound("user", name, users);
    }
  }

  private static WeirException notFound(String description, String name, List<String> names) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        description + " " + name + " does not exist",
        NearestName.of(name, names)
            .map(nearest -> "Did you mean " + nearest + "?")
            .orElse(
                "Run SHOW "
                    + description.toUpperCase(Locale.ROOT)
                    + "S to list the existing names."));
  }

  private static String list(Set<Privilege> privileges) {
    return String.join(", ", privileges.stream().map(Enum::name).toList());
  }
}
