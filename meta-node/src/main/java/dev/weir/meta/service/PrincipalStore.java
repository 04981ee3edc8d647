package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.PrincipalRecord;
import dev.weir.meta.state.v1.RoleRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Stores users. Each change is one log entry. Thread-safe. */
public final class PrincipalStore {
  private static final int PRINCIPALS_MAX = 100_000;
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

  private static ConditionalWrite prepare(StateView view, Principal principal, boolean onlyNew) {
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
        ConditionalWrite.of(tenant)
            .changesAccess()
            .requirePresent(StateKeys.tenant(tenant), () -> noTenant(tenant));
    WriteConflictException.requireUnchanged(write, key, found);
    WriteConflictException.requireUnchanged(write, former, view.find(former));
    PrincipalRecord.Builder record =
        PrincipalRecord.newBuilder()
            .setDisplayName(principal.getDisplayName())
            .setAdmin(principal.getAdmin());
    // A new user with a reused name gets the next generation, and thus a new ID. The built-in
    // administrator always has generation 0, because maintenance jobs refer to its ID.
    if (found != null) {
      record.setGeneration(
          RecordParser.parse(found.value(), PrincipalRecord.parser()).getGeneration());
    } else if (!principal.getAdmin() || !principal.getName().equals(BUILT_IN_ADMIN)) {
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

  /** Deletes a principal, revokes its tokens and removes it from its roles. */
  public void delete(String tenant, String name) {
    byte[] key = StateKeys.principal(tenant, name);
    ConditionalWrite write =
        log.read(
            view -> {
              Versioned<byte[]> access = view.find(StateKeys.accessVersion(tenant));
              Versioned<byte[]> found = view.find(key);
              if (access == null || found == null) {
                throw noPrincipal(tenant, name);
              }
              // Fail if any token or role membership changes between this read and the deletion.
              ConditionalWrite deletion =
                  ConditionalWrite.of(tenant)
                      .changesAccess()
                      .requireUnchanged(
                          StateKeys.accessVersion(tenant),
                          access.changedAt(),
                          PrincipalStore::conflict)
                      .delete(key)
                      .put(
                          StateKeys.formerUser(tenant, name),
                          FormerNames.record(
                              RecordParser.parse(found.value(), PrincipalRecord.parser())
                                  .getGeneration()));
              TokenStore.revokeAll(view, tenant, name, deletion);
              leaveRoles(view, tenant, name, deletion);
              return deletion;
            });
    write.commit(log);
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

  static WeirException conflict() {
    return new WeirException(
        ErrorCode.COMMIT_CONFLICT,
        "users, roles or tokens were changed concurrently",
        "Try again.");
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
