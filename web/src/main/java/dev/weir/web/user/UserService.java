package dev.weir.web.user;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.ChangePrincipalRequest;
import dev.weir.contracts.meta.v1.ChangeRoleRequest;
import dev.weir.contracts.meta.v1.DeletePrincipalRequest;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.PutPrincipalRequest;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.TokenInfo;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.session.Invitation;
import dev.weir.database.session.InvitationRepository;
import dev.weir.database.session.SessionRepository;
import dev.weir.database.session.SignInLinkRepository;
import dev.weir.web.api.access.NewUserRequest;
import dev.weir.web.api.access.UserChange;
import dev.weir.web.api.access.UserResponse;
import dev.weir.web.session.Administrators;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Manages a tenant's users, which the meta service stores. For administrators only. The meta
 * service ensures that an administrator remains. Thread-safe.
 */
public final class UserService {
  private static final String OPERATION = "manage users";

  private final MetaServiceCalls meta;
  private final AccessRecords records;
  private final InvitationRepository invitations;
  private final SignInLinkRepository links;
  private final SessionRepository sessions;
  private final AuditLog audit;
  private final InstantSource clock;

  public UserService(
      MetaServiceCalls meta, MetadataDatabase database, AuditLog audit, InstantSource clock) {
    this.meta = meta;
    this.records = new AccessRecords(meta);
    this.invitations = new InvitationRepository(database);
    this.links = new SignInLinkRepository(database);
    this.sessions = new SessionRepository(database);
    this.audit = audit;
    this.clock = clock;
  }

  /** Lists all users, sorted by name. */
  public List<UserResponse> list(Caller caller) {
    Administrators.require(caller, OPERATION);
    return describe(caller.tenant(), records.listUsers(caller.tenant()));
  }

  /**
   * Creates a user, who has no token yet.
   *
   * @throws WeirException BAD_REQUEST; ALREADY_EXISTS if the name or the email address is taken
   */
  public UserResponse create(Caller caller, @Nullable NewUserRequest request) {
    Administrators.require(caller, OPERATION);
    if (request == null) {
      throw UserFields.invalid("The request has no body.", "Send {\"name\": \"ada\"}.");
    }
    String name = UserFields.name(request.name());
    Principal user =
        Principal.newBuilder()
            .setTenant(caller.tenant())
            .setName(name)
            .setDisplayName(
                UserFields.displayName(Objects.requireNonNullElse(request.displayName(), name)))
            .setEmail(UserFields.email(Objects.requireNonNullElse(request.email(), "")))
            .setAdmin(Boolean.TRUE.equals(request.admin()))
            .putAllAssignedAttributes(
                UserAttributes.encode(UserAttributes.check(request.attributes())))
            .build();
    if (records.findUser(caller.tenant(), name).isPresent()) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "The user '" + name + "' already exists.",
          "Choose another name.");
    }
    List<String> roles = editableRoles(caller, request.roles());
    Principal stored =
        meta.call(
            stub ->
                stub.putPrincipal(
                    PutPrincipalRequest.newBuilder().setPrincipal(user).setOnlyNew(true).build()));
    audit.record(
        caller,
        "create",
        "User "
            + name
            + (user.getAdmin() ? " as administrator" : "")
            + (user.getAssignedAttributesCount() == 0
                ? ""
                : " with attributes " + UserAttributes.of(stored)),
        AuditLog.OK);
    permitLinks(records.requireUser(caller.tenant(), name));
    roles.forEach(role -> changeMembership(caller, name, role, true));
    return read(caller, name);
  }

  /**
   * Changes a user. Nothing is changed if a field or role is not valid.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, ALREADY_EXISTS; IN_USE for the last or
   *     the built-in administrator
   */
  public UserResponse change(Caller caller, String name, @Nullable UserChange change) {
    Administrators.require(caller, OPERATION);
    if (change == null) {
      throw UserFields.invalid("The request has no body.", "Send the fields to change.");
    }
    Principal user = records.requireUser(caller.tenant(), name);
    boolean disables = Boolean.TRUE.equals(change.disabled());
    if (disables || Boolean.FALSE.equals(change.admin())) {
      requireNotBuiltIn(name);
    }
    if (disables) {
      requireOtherUser(caller, name, "disable");
    }
    List<String> added = editableRoles(caller, change.addRoles());
    List<String> removed = editableRoles(caller, change.removeRoles());
    changeFields(caller, name, change);
    if (change.email() != null
        && !change.email().isBlank()
        && !UserFields.email(change.email()).equalsIgnoreCase(user.getEmail())) {
      permitLinks(records.requireUser(caller.tenant(), name));
    }
    if (disables) {
      endSessions(user);
      auditRetainedTokens(caller, name);
    }
    removed.forEach(role -> changeMembership(caller, name, role, false));
    added.forEach(role -> changeMembership(caller, name, role, true));
    return read(caller, name);
  }

  private void changeFields(Caller caller, String name, UserChange change) {
    ChangePrincipalRequest.Builder request = changeOf(caller, name);
    List<String> changes = new ArrayList<>();
    if (change.displayName() != null) {
      request.setDisplayName(UserFields.displayName(change.displayName()));
      changes.add("display name " + request.getDisplayName());
    }
    if (change.email() != null) {
      request.setEmail(UserFields.email(change.email()));
      changes.add(request.getEmail().isEmpty() ? "no email" : "email " + request.getEmail());
    }
    if (change.admin() != null) {
      request.setAdmin(change.admin());
      changes.add(change.admin() ? "administrator" : "no administrator");
    }
    if (change.disabled() != null) {
      request.setDisabled(change.disabled());
      changes.add(change.disabled() ? "disabled" : "enabled");
    }
    if (change.attributes() != null && !change.attributes().isEmpty()) {
      request.putAllAttributes(UserAttributes.encodeChanges(change.attributes()));
      changes.add("attributes " + UserAttributes.decode(request.getAttributesMap()));
    }
    if (!changes.isEmpty()) {
      var unused = meta.call(stub -> stub.changePrincipal(request.build()));
      audit.record(
          caller, "update", "User " + name + ": " + String.join(", ", changes), AuditLog.OK);
    }
  }

  /**
   * Removes a user with its tokens, sessions, invitation and role memberships.
   *
   * @throws WeirException RESOURCE_NOT_FOUND; IN_USE for the caller and for the last or the
   *     built-in administrator
   */
  public void delete(Caller caller, String name) {
    Administrators.require(caller, OPERATION);
    Principal user = records.requireUser(caller.tenant(), name);
    requireNotBuiltIn(name);
    requireOtherUser(caller, name, "remove");
    meta.call(
        stub ->
            stub.deletePrincipal(
                DeletePrincipalRequest.newBuilder()
                    .setTenant(caller.tenant())
                    .setName(name)
                    .build()));
    audit.record(caller, "delete", "User " + name, AuditLog.OK);
    endSessions(user);
    auditRetainedTokens(caller, name);
  }

  /** Records whose tokens have outlived their inviter, who may have accepted the links. */
  private void auditRetainedTokens(Caller caller, String inviter) {
    records.listValidTokens(caller.tenant(), clock.millis()).stream()
        .filter(token -> token.getRevokedIssuersList().contains(inviter))
        .map(TokenInfo::getPrincipal)
        .distinct()
        .forEach(
            user ->
                audit.record(
                    caller,
                    "update",
                    "Tokens of " + user + ": retained without the inviter " + inviter,
                    AuditLog.OK));
  }

  /**
   * Revokes a user's tokens, sessions and invitation.
   *
   * @throws WeirException RESOURCE_NOT_FOUND; IN_USE for the caller and the built-in administrator
   */
  public void revokeAccess(Caller caller, String name) {
    Administrators.require(caller, OPERATION);
    Principal user = records.requireUser(caller.tenant(), name);
    requireNotBuiltIn(name);
    requireOtherUser(caller, name, "revoke all tokens of");
    // The invitation goes first, or it could still issue a token after the revocation.
    endSessions(user);
    meta.call(stub -> stub.changePrincipal(changeOf(caller, name).setRevokeTokens(true).build()));
    audit.record(caller, "revoke", "Tokens and sessions of " + name, AuditLog.OK);
  }

  private void permitLinks(Principal user) {
    if (UserDirectory.emailOf(user).isPresent()) {
      links.permit(user.getTenant(), user.getId());
    }
  }

  private void endSessions(Principal user) {
    boolean unused = invitations.revoke(user.getTenant(), user.getId());
    links.revoke(user.getTenant(), user.getId());
    sessions.deleteAll(user.getTenant(), user.getName());
  }

  private List<String> editableRoles(Caller caller, @Nullable List<String> names) {
    if (names == null || names.isEmpty()) {
      return List.of();
    }
    Map<String, Role> roles = new HashMap<>();
    records.listRoles(caller.tenant()).forEach(role -> roles.put(role.getName(), role));
    for (String name : names) {
      Role role = roles.get(name);
      if (role == null) {
        throw UserFields.invalid("There is no role '" + name + "'.", "Create the role first.");
      }
      if (role.getManaged()) {
        throw UserFields.invalid(
            "A WarehouseRole resource manages the members of the role '" + name + "'.",
            "Change spec.members in that resource.");
      }
    }
    return names.stream().distinct().toList();
  }

  private void changeMembership(Caller caller, String user, String role, boolean add) {
    ChangeRoleRequest.Builder change =
        ChangeRoleRequest.newBuilder().setTenant(caller.tenant()).setName(role);
    ChangeRoleRequest request =
        (add ? change.addAddMembers(user) : change.addRemoveMembers(user)).build();
    meta.call(stub -> stub.changeRole(request));
    audit.record(
        caller,
        add ? "grant" : "revoke",
        "Role " + role + (add ? " to " : " from ") + user,
        AuditLog.OK);
  }

  private UserResponse read(Caller caller, String name) {
    return describe(caller.tenant(), List.of(records.requireUser(caller.tenant(), name)))
        .getFirst();
  }

  private List<UserResponse> describe(String tenant, List<Principal> users) {
    long now = clock.millis();
    List<TokenInfo> tokens = records.listValidTokens(tenant, now);
    Set<String> valid = tokens.stream().map(TokenInfo::getTokenId).collect(Collectors.toSet());
    // An invitation is revoked with the token that created it.
    List<Invitation> pending =
        invitations.listPending(tenant).stream()
            .filter(
                each -> each.expiresEpochMillis() <= now || valid.contains(each.parentTokenId()))
            .toList();
    return UserList.of(users, records.listRoles(tenant), tokens, pending);
  }

  private static ChangePrincipalRequest.Builder changeOf(Caller caller, String name) {
    return ChangePrincipalRequest.newBuilder().setTenant(caller.tenant()).setName(name);
  }

  private static void requireNotBuiltIn(String name) {
    if (name.equals(UserList.BUILT_IN_ADMIN)) {
      throw new WeirException(
          ErrorCode.IN_USE,
          "The built-in user 'admin' must remain an administrator and keep its token, because Weir"
              + " applies resources and runs maintenance as that user.",
          "Create other users for people. To replace its token, rotate it.");
    }
  }

  private static void requireOtherUser(Caller caller, String name, String verb) {
    if (name.equals(caller.principal())) {
      throw new WeirException(
          ErrorCode.IN_USE, "You cannot " + verb + " your own user.", "Ask another administrator.");
    }
  }
}
