package dev.weir.meta.service;

import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ChangeRoleRequest;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.access.ObjectName;
import dev.weir.meta.access.RoleRevisions;
import dev.weir.meta.catalog.CatalogContext;
import dev.weir.meta.catalog.CatalogPolicies;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.GrantRecord;
import dev.weir.meta.state.v1.RoleRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Stores roles with their members and grants. Each change is one log entry. Thread-safe. */
public final class RoleStore {
  private static final byte[] FROM_FIRST = {};

  private final MetaLog log;

  private final Function<String, CatalogContext> tenants;

  public RoleStore(MetaLog log, Function<String, CatalogContext> tenants) {
    this.tenants = tenants;
    this.log = log;
  }

  /**
   * Creates or fully replaces a role. A member that is not a user yet gains the role when the user
   * is created.
   *
   * @throws WeirException COMMIT_CONFLICT or ALREADY_EXISTS if the role does not have the expected
   *     version
   */
  public Role put(Role role) {
    RoleRecord desired = withBaselines(role);
    return write(
        role.getTenant(),
        role.getName(),
        role.hasExpectedVersion()
            ? OptionalLong.of(role.getExpectedVersion())
            : OptionalLong.empty(),
        before -> before == null ? desired : keepBindings(before, desired));
  }

  /**
   * Creates a role.
   *
   * @throws WeirException ALREADY_EXISTS
   */
  public Role create(Role role) {
    return put(role.toBuilder().setExpectedVersion(0).build());
  }

  /**
   * Adds and removes members and privileges. Concurrent changes all take effect.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, COMMIT_CONFLICT
   */
  public Role change(ChangeRoleRequest request) {
    RoleChange change = RoleChange.of(request);
    return write(
        request.getTenant(),
        request.getName(),
        OptionalLong.empty(),
        before -> {
          if (before == null) {
            throw noRole(request.getName());
          }
          return change.apply(before);
        });
  }

  /** Returns the role's record, in which each new or changed policy accepts the present columns. */
  private RoleRecord withBaselines(Role role) {
    RoleRecord.Builder desired = record(role).toBuilder();
    CatalogPolicies policies = new CatalogPolicies(tenants.apply(role.getTenant()));
    RoleRecord before =
        policies.loadRoles().getOrDefault(role.getName(), RoleRecord.getDefaultInstance());
    policies.addBaselines(
        before,
        desired.getGrantsBuilderList().stream()
            .filter(grant -> !grant.getRowFilter().isEmpty() || grant.getColumnMasksCount() > 0)
            .filter(grant -> findSamePolicy(before, grant).isEmpty())
            .toList());
    return desired.build();
  }

  private static Optional<GrantRecord> findSamePolicy(RoleRecord role, GrantRecord.Builder grant) {
    return role.getGrantsList().stream()
        .filter(
            old ->
                old.getObject().equals(grant.getObject())
                    && old.getRowFilter().equals(grant.getRowFilter())
                    && old.getColumnMasksMap().equals(grant.getColumnMasksMap()))
        .findFirst();
  }

  private static RoleRecord record(Role role) {
    RoleRecord.Builder record = RoleRecord.newBuilder().setManaged(role.getManaged());
    role.getMembersList().stream()
        .map(member -> NameValidator.check("principal", member))
        .sorted()
        .distinct()
        .forEach(record::addMembers);
    role.getGrantsList().forEach(grant -> record.addGrants(checked(grant)));
    return record.build();
  }

  /**
   * Preserves the marker that makes a grant follow its object through renames and drops. Otherwise
   * a client that reads a role and writes it back would remove the marker. An unchanged policy also
   * retains its recorded columns, so that a closed table stays closed.
   */
  private static RoleRecord keepBindings(RoleRecord before, RoleRecord desired) {
    Set<String> bound =
        before.getGrantsList().stream()
            .filter(GrantRecord::getBound)
            .map(GrantRecord::getObject)
            .collect(Collectors.toSet());
    RoleRecord.Builder after = desired.toBuilder();
    for (GrantRecord.Builder grant : after.getGrantsBuilderList()) {
      grant.setBound(bound.contains(grant.getObject()));
      findSamePolicy(before, grant)
          .ifPresent(
              old ->
                  grant
                      .clearBaselines()
                      .putAllBaselines(old.getBaselinesMap())
                      .putAllExpectedColumns(old.getExpectedColumnsMap()));
    }
    return after.build();
  }

  /**
   * Updates a role, retrying on conflicts.
   *
   * @param update computes the new record from the stored one, which is null if the role does not
   *     exist
   */
  private Role write(
      String tenant,
      String name,
      OptionalLong expectedVersion,
      Function<@Nullable RoleRecord, RoleRecord> update) {
    byte[] key = StateKeys.role(tenant, NameValidator.check("role", name));
    return WriteConflictException.retry(
        "the role '" + name + "'",
        () -> {
          ConditionalWrite write =
              ConditionalWrite.of(tenant)
                  .changesAccess()
                  .requirePresent(StateKeys.tenant(tenant), () -> PrincipalStore.noTenant(tenant));
          Replacement replacement =
              log.read(
                  view -> {
                    Versioned<byte[]> found = view.find(key);
                    WriteConflictException.requireUnchanged(write, key, found);
                    long version = found == null ? 0 : found.changedAt();
                    expectedVersion.ifPresent(expected -> requireVersion(name, expected, version));
                    if (found == null) {
                      byte[] former = StateKeys.formerRole(tenant, name);
                      WriteConflictException.requireUnchanged(write, former, view.find(former));
                      return new Replacement(
                          version,
                          null,
                          update.apply(null).toBuilder()
                              .setGeneration(FormerNames.nextGeneration(view, former))
                              .build());
                    }
                    RoleRecord before = RecordParser.parse(found.value(), RoleRecord.parser());
                    RoleRecord after = RoleRevisions.successor(before, update.apply(before));
                    FormerNames.addRemovedMembers(
                        view, tenant, before.getMembersList(), after.getMembersList(), write);
                    return new Replacement(version, before, after);
                  });
          long version =
              replacement.after().equals(replacement.before())
                  ? replacement.version()
                  : write.put(key, replacement.after()).commit(log).index();
          return role(tenant, name, replacement.after(), version);
        });
  }

  private record Replacement(long version, @Nullable RoleRecord before, RoleRecord after) {}

  private static void requireVersion(String name, long expected, long actual) {
    if (expected == actual) {
      return;
    }
    throw expected == 0
        ? new WeirException(
            ErrorCode.ALREADY_EXISTS, "role '" + name + "' already exists", "Choose another name.")
        : new WeirException(
            ErrorCode.COMMIT_CONFLICT,
            "role '"
                + name
                + "' was "
                + (actual == 0 ? "deleted" : "changed")
                + " after you read it",
            "Read the role again and repeat your change.");
  }

  static WeirException noRole(String name) {
    return new WeirException(ErrorCode.RESOURCE_NOT_FOUND, "role '" + name + "' does not exist");
  }

  private static GrantRecord checked(Grant grant) {
    ObjectName.parse(grant.getObject());
    List<Privilege> privileges = grant.getPrivilegesList();
    RoleChange.checkPrivileges(grant.getObject(), privileges);
    boolean restricted = !grant.getRowFilter().isBlank() || grant.getColumnMasksCount() > 0;
    if (restricted && !privileges.contains(Privilege.SELECT)) {
      throw invalid(
          grant,
          "has a row filter or column masks but no SELECT privilege",
          "Add SELECT, or remove the row filter and column masks.");
    }
    if (grant.getColumnMasksMap().values().stream().anyMatch(String::isBlank)) {
      throw invalid(
          grant, "has an empty column mask", "Use NULL as the mask to hide the column's values.");
    }
    return GrantRecord.newBuilder()
        .setObject(grant.getObject())
        .addAllPrivileges(
            privileges.stream().map(Privilege::getNumber).sorted().distinct().toList())
        .setRowFilter(grant.getRowFilter().strip())
        .putAllColumnMasks(grant.getColumnMasksMap())
        .build();
  }

  private static WeirException invalid(Grant grant, String problem, String hint) {
    return new WeirException(
        ErrorCode.BAD_REQUEST, "the grant on " + grant.getObject() + " " + problem, hint);
  }

  public void delete(String tenant, String name) {
    byte[] key = StateKeys.role(tenant, name);
    var unused =
        WriteConflictException.retry(
            "the role '" + name + "'",
            () ->
                log.read(
                        view -> {
                          Versioned<byte[]> found = view.find(key);
                          if (found == null) {
                            throw noRole(name);
                          }
                          RoleRecord role = RecordParser.parse(found.value(), RoleRecord.parser());
                          ConditionalWrite write =
                              WriteConflictException.requireUnchanged(
                                      ConditionalWrite.of(tenant), key, found)
                                  .changesAccess()
                                  .delete(key)
                                  .put(
                                      StateKeys.formerRole(tenant, name),
                                      FormerNames.record(role.getGeneration()));
                          FormerNames.addRemovedMembers(
                              view, tenant, role.getMembersList(), List.of(), write);
                          return write;
                        })
                    .commit(log));
  }

  /** Returns the ID that each dropped role's name gets if it is reused. */
  public Map<String, String> listNextIds(String tenant) {
    Map<String, String> ids = new HashMap<>();
    log.read(view -> FormerNames.list(view, StateKeys.formerRoles(tenant)))
        .forEach((name, generation) -> ids.put(name, Ids.of(name, generation)));
    return ids;
  }

  /** Lists all roles, sorted by name. */
  public List<Role> list(String tenant) {
    List<StateView.Entry> entries =
        log.read(view -> view.scan(StateKeys.roles(tenant), FROM_FIRST, AccessDirectory.ROLES_MAX));
    return entries.stream()
        .map(
            entry ->
                role(
                    tenant,
                    StateKeys.nameOf(entry.key()),
                    RecordParser.parse(entry, RoleRecord.parser()),
                    entry.value().changedAt()))
        .toList();
  }

  private static Role role(String tenant, String name, RoleRecord record, long version) {
    Role.Builder role =
        Role.newBuilder()
            .setTenant(tenant)
            .setName(name)
            .setId(Ids.of(name, record.getGeneration()))
            .setVersion(version)
            .setManaged(record.getManaged())
            .addAllMembers(record.getMembersList());
    for (GrantRecord grant : record.getGrantsList()) {
      role.addGrants(
          Grant.newBuilder()
              .setObject(grant.getObject())
              .addAllPrivilegesValue(grant.getPrivilegesList())
              .setRowFilter(grant.getRowFilter())
              .putAllColumnMasks(grant.getColumnMasksMap()));
    }
    return role.build();
  }
}
