package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ChangePrincipalRequest;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.access.StoredAttributes;
import dev.weir.meta.access.TeamSubjects;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.PrincipalRecord;
import dev.weir.meta.state.v1.RoleRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stores users. Each change is one log entry. Thread-safe. */
public final class PrincipalStore {
  static final int PRINCIPALS_MAX = 100_000;
  private static final String BUILT_IN_ADMIN = "admin";
  private static final byte[] FROM_FIRST = {};

  private final MetaLog log;
  private final AccessDirectory directory;

  public PrincipalStore(MetaLog log, AccessDirectory directory) {
    this.log = log;
    this.directory = directory;
  }

  /**
   * Creates a principal, or updates the display name and admin flag of an existing one.
   *
   * @throws WeirException ALREADY_EXISTS if {@code onlyNew} is set and the principal exists
   */
  public Principal put(Principal principal, boolean onlyNew) {
    String tenant = principal.getTenant();
    String name = NameValidator.check("principal", principal.getName());
    requireRolesUnchanged(principal);
    var unused =
        WriteConflictException.retry(
            "the user '" + name + "'",
            () -> log.read(view -> prepare(view, principal, onlyNew)).commit(log));
    return directory.subject(tenant, name).principal();
  }

  private ConditionalWrite prepare(StateView view, Principal principal, boolean onlyNew) {
    String tenant = principal.getTenant();
    byte[] key = StateKeys.principal(tenant, principal.getName());
    byte[] former = StateKeys.formerUser(tenant, principal.getName());
    Versioned<byte[]> found = view.find(key);
    if (found != null && onlyNew) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "principal '" + principal.getName() + "' already exists",
          "Choose another name.");
    }
    ConditionalWrite write =
        exclusiveWrite(view, tenant)
            .requirePresent(StateKeys.tenant(tenant), () -> noTenant(tenant));
    PrincipalRecord.Builder record =
        PrincipalRecord.newBuilder()
            .setDisplayName(principal.getDisplayName())
            .setAdmin(principal.getAdmin());
    if (found != null) {
      if (!principal.getAdmin()) {
        UserRules.requireOtherAdmin(view, directory, tenant, principal.getName());
      }
      PrincipalRecord before = RecordParser.parse(found.value(), PrincipalRecord.parser());
      return write.put(
          key,
          record
              .setGeneration(before.getGeneration())
              .setEmail(before.getEmail())
              .setService(before.getService())
              .putAllAttributes(before.getAttributesMap())
              .build());
    }
    if (TeamSubjects.isListed(view, principal.getName())) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the name '" + principal.getName() + "' is reserved for a team of the Warehouse",
          "Choose another name.");
    }
    UserRules.requireFreeEmail(view, tenant, principal.getName(), principal.getEmail());
    record.setEmail(principal.getEmail()).setService(principal.getService());
    record.putAllAttributes(
        StoredAttributes.change(Map.of(), principal.getAssignedAttributesMap()));
    // A new user with a reused name gets the next generation, and thus a new ID. The built-in
    // administrator always has generation 0, because maintenance jobs refer to its ID.
    if (!principal.getAdmin() || !principal.getName().equals(BUILT_IN_ADMIN)) {
      record.setGeneration(FormerNames.nextGeneration(view, former));
    }
    return write.put(key, record.build());
  }

  /** Rejects a change to the principal's roles. Membership is stored only in the role. */
  private void requireRolesUnchanged(Principal principal) {
    if (principal.getRolesCount() == 0) {
      return;
    }
    List<String> known =
        log.read(
            view ->
                view.find(StateKeys.principal(principal.getTenant(), principal.getName())) == null
                    ? List.<String>of()
                    : directory
                        .subject(view, principal.getTenant(), principal.getName())
                        .principal()
                        .getRolesList());
    if (!known.equals(principal.getRolesList())) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "roles cannot be changed by updating a principal",
          "Add the principal as a member of each role instead.");
    }
  }

  /**
   * Changes the fields of a user that the request sets.
   *
   * @throws WeirException RESOURCE_NOT_FOUND; IN_USE if no administrator would remain;
   *     ALREADY_EXISTS if another user has the email address
   */
  public Principal change(ChangePrincipalRequest request) {
    var unused =
        WriteConflictException.retry(
            "the user '" + request.getName() + "'",
            () -> log.read(view -> prepareChange(view, request)).commit(log));
    return directory.subject(request.getTenant(), request.getName()).principal();
  }

  private ConditionalWrite prepareChange(StateView view, ChangePrincipalRequest request) {
    String tenant = request.getTenant();
    String name = request.getName();
    PrincipalRecord before = require(view, tenant, name);
    ConditionalWrite write = exclusiveWrite(view, tenant);
    PrincipalRecord.Builder after = before.toBuilder();
    if (request.hasDisplayName()) {
      after.setDisplayName(request.getDisplayName());
    }
    if (request.hasEmail() && !request.getEmail().equals(before.getEmail())) {
      UserRules.requireFreeEmail(view, tenant, name, request.getEmail());
      UserRules.retireEmail(view, tenant, name, before.getEmail(), write);
      after.setEmail(request.getEmail());
    }
    after
        .clearAttributes()
        .putAllAttributes(
            StoredAttributes.change(
                request.getReplaceAttributes() ? Map.of() : before.getAttributesMap(),
                request.getAttributesMap()));
    after.setAdmin(request.hasAdmin() ? request.getAdmin() : before.getAdmin());
    after.setDisabled(request.hasDisabled() ? request.getDisabled() : before.getDisabled());
    if (after.getDisabled() || (before.getAdmin() && !after.getAdmin())) {
      UserRules.requireOtherAdmin(view, directory, tenant, name);
    }
    if (request.getRevokeTokens()) {
      TokenStore.revokeAll(view, tenant, name, before.getDisabled(), write);
    } else if (after.getDisabled() != before.getDisabled()) {
      // Enabling revokes too: a token may have been issued while the user was being disabled.
      TokenStore.revokeExceptInvited(view, tenant, name, write);
    }
    return write.put(StateKeys.principal(tenant, name), after.build());
  }

  /**
   * Deletes a principal, revokes its tokens and removes it from its roles.
   *
   * @throws WeirException RESOURCE_NOT_FOUND; IN_USE for the last administrator
   */
  public void delete(String tenant, String name) {
    var unused =
        WriteConflictException.retry(
            "the user '" + name + "'",
            () -> log.read(view -> prepareDeletion(view, tenant, name)).commit(log));
  }

  private ConditionalWrite prepareDeletion(StateView view, String tenant, String name) {
    PrincipalRecord record = require(view, tenant, name);
    UserRules.requireOtherAdmin(view, directory, tenant, name);
    ConditionalWrite deletion =
        exclusiveWrite(view, tenant)
            .delete(StateKeys.principal(tenant, name))
            .put(StateKeys.formerUser(tenant, name), FormerNames.record(record.getGeneration()));
    UserRules.retireEmail(view, tenant, name, record.getEmail(), deletion);
    TokenStore.revokeExceptInvited(view, tenant, name, deletion);
    leaveRoles(view, tenant, name, deletion);
    return deletion;
  }

  private static PrincipalRecord require(StateView view, String tenant, String name) {
    Versioned<byte[]> found = view.find(StateKeys.principal(tenant, name));
    if (found == null) {
      throw noPrincipal(tenant, name);
    }
    return RecordParser.parse(found.value(), PrincipalRecord.parser());
  }

  /** Starts a write that conflicts with every change of a user, token or role since the view. */
  private static ConditionalWrite exclusiveWrite(StateView view, String tenant) {
    byte[] version = StateKeys.accessVersion(tenant);
    return WriteConflictException.requireUnchanged(
            ConditionalWrite.of(tenant), version, view.find(version))
        .changesAccess();
  }

  private static void leaveRoles(
      StateView view, String tenant, String principal, ConditionalWrite deletion) {
    for (StateView.Entry entry :
        view.scan(StateKeys.roles(tenant), FROM_FIRST, AccessDirectory.ROLES_MAX)) {
      RoleRecord role = RecordParser.parse(entry, RoleRecord.parser());
      if (role.getMembersList().contains(principal)) {
        List<String> rest =
            role.getMembersList().stream().filter(member -> !member.equals(principal)).toList();
        deletion.put(entry.key(), role.toBuilder().clearMembers().addAllMembers(rest).build());
      }
    }
  }

  /** Returns the user or guest principal with this name. */
  public Optional<Principal> find(String tenant, String name) {
    try {
      return Optional.of(directory.subject(tenant, name).principal());
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAUTHENTICATED) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Returns the names of dropped users and of removed role members. */
  public Set<String> listFormerNames(String tenant) {
    return log.read(view -> FormerNames.list(view, StateKeys.formerUsers(tenant))).keySet();
  }

  /** Lists all principals, sorted by name. */
  public List<Principal> list(String tenant) {
    return log.read(
        view ->
            view.scan(StateKeys.principals(tenant), FROM_FIRST, PRINCIPALS_MAX).stream()
                .map(entry -> directory.subject(view, tenant, StateKeys.nameOf(entry.key())))
                .map(subject -> subject.principal())
                .toList());
  }

  static WeirException noTenant(String tenant) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND, "tenant '" + tenant + "' does not exist");
  }

  static WeirException noPrincipal(String tenant, String name) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "principal '" + name + "' does not exist in tenant '" + tenant + "'");
  }
}
