package dev.weir.web.owner;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.contracts.meta.v1.DroppedTable;
import dev.weir.contracts.meta.v1.ListClosedTablesRequest;
import dev.weir.contracts.meta.v1.ListDroppedTablesRequest;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.owner.MissingObject;
import dev.weir.contracts.owner.Ownership;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.crds.validation.Problems;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.sql.SqlText;
import dev.weir.web.content.ManagedTrash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * Gives reconcilers the ownership records and the state of their objects. It runs no query, so it
 * starts no compute node. Callers must be authorized already. Thread-safe.
 */
public final class OwnershipService {
  private final OwnershipStore owners;
  private final MetaServiceCalls meta;
  private final ContentRepository content;
  private final ManagedTrash trash;
  private final QueryProblems problems;
  private final ActivityRevisions activity;
  private final TeamHandover handover;

  public OwnershipService(
      OwnershipStore owners,
      MetaServiceCalls meta,
      ContentRepository content,
      ManagedTrash trash,
      QueryProblems problems,
      ActivityRevisions activity,
      TeamHandover handover) {
    this.handover = handover;
    this.problems = problems;
    this.activity = activity;
    this.owners = owners;
    this.meta = meta;
    this.content = content;
    this.trash = trash;
  }

  public Ownership load(Caller caller, ManagedKind kind, String object) {
    return owners.find(caller.tenant(), kind, object).orElse(Ownership.none(kind, object));
  }

  /** Returns the warning for a manual change; empty if no resource manages the object. */
  public Optional<String> findWarning(Caller caller, ManagedKind kind, String object) {
    return owners.findActive(caller.tenant(), kind, object).map(Ownership::warning);
  }

  /**
   * Stores a record, or deletes it if it has no owner.
   *
   * @throws WeirException COMMIT_CONFLICT if the record has changed since it was read
   */
  public void put(Caller caller, Ownership record) {
    if (record.kind() == ManagedKind.TABLE && record.released()) {
      deleteExpired(caller, record);
    }
    Ownership before = load(caller, record.kind(), record.object());
    boolean moves = before.owner().isEmpty() || !Objects.equals(before.team(), record.team());
    if (moves && !record.owner().isEmpty() && before.version() == record.version()) {
      // First, because a failure must leave the record outdated, so that the applier tries again.
      handover.apply(caller, before, record);
    }
    String tenant = caller.tenant();
    if (!(record.owner().isEmpty() ? owners.delete(tenant, record) : owners.put(tenant, record))) {
      throw new WeirException(
          ErrorCode.COMMIT_CONFLICT,
          "The owner of the %s '%s' was changed concurrently."
              .formatted(record.kind().label(), record.object()),
          "Read the owner again.");
    }
  }

  /** Deletes the other records of pruned tables that can no longer be undropped. */
  private void deleteExpired(Caller caller, Ownership current) {
    List<Ownership> records = owners.list(caller.tenant(), ManagedKind.TABLE);
    Set<String> existing = new HashSet<>();
    listRelations(caller).forEach(table -> existing.add(table.getUuid()));
    listDropped(caller).forEach(table -> existing.add(table.getUuid()));
    for (Ownership record : records) {
      if (record.released()
          && record.objectId() != null
          && !existing.contains(record.objectId())
          && !record.object().equals(current.object())) {
        boolean unused = owners.delete(caller.tenant(), record);
      }
    }
  }

  /**
   * Returns a revision for each managed object, by folded name. It changes with the object, with
   * its owner, with its activity, and with the definitions that its queries depend on.
   */
  public Map<String, String> listRevisions(Caller caller, ManagedKind kind) {
    List<Ownership> records = owners.list(caller.tenant(), kind);
    if (records.isEmpty()) {
      return Map.of();
    }
    Map<String, String> versions = listVersions(caller, kind);
    activity.list(caller, kind).forEach((name, last) -> versions.merge(name, last, String::concat));
    UnaryOperator<String> dependencies = problems.loadRevisions(caller, kind);
    Map<String, String> teams = new TeamDirectory(meta).listRevisions(caller.tenant());
    Map<String, String> revisions = new HashMap<>();
    for (Ownership record : records) {
      String object = Ownership.fold(record.object());
      revisions.put(
          object,
          record.version()
              + ":"
              + versions.getOrDefault(object, "")
              + dependencies.apply(object)
              + (record.team() == null ? "" : teams.getOrDefault(record.team(), "")));
    }
    return revisions;
  }

  /** Describes the queries of an object that no longer match their tables. */
  public Optional<String> findProblems(Caller caller, ManagedKind kind, String object) {
    return Optional.of(problems.list(caller, kind, object))
        .filter(found -> !found.isEmpty())
        .map(Problems::text);
  }

  private Map<String, String> listVersions(Caller caller, ManagedKind kind) {
    Map<String, String> versions = new HashMap<>();
    BiConsumer<String, String> add =
        (name, version) -> versions.merge(Ownership.fold(name), version, String::concat);
    switch (kind) {
      case TABLE ->
          listRelations(caller)
              .forEach(table -> add.accept(text(table.getName()), table.getMetadataLocation()));
      case ROLE -> {
        ListRolesRequest request = ListRolesRequest.newBuilder().setTenant(caller.tenant()).build();
        List<Role> roles = meta.call(stub -> stub.listRoles(request)).getRolesList();
        // A role's warnings about the base tables of models also depend on the other roles.
        String all =
            content.list(caller.tenant(), ContentKind.MODEL).isEmpty()
                ? ""
                : "/"
                    + roles.stream()
                        .map(role -> role.getId() + ":" + role.getVersion())
                        .sorted()
                        .toList()
                        .hashCode();
        roles.forEach(role -> add.accept(role.getName(), role.getVersion() + all));
        // A change to a table can close or reopen it without changing the role.
        ListClosedTablesRequest closed =
            ListClosedTablesRequest.newBuilder().setTenant(caller.tenant()).build();
        meta.call(stub -> stub.listClosedTables(closed))
            .getTablesList()
            .forEach(
                table ->
                    add.accept(
                        table.getRole(), ":" + (table.getTable() + table.getReason()).hashCode()));
      }
      case MODEL, DASHBOARD, NOTEBOOK, REPORT -> {
        for (ContentSummary stored : content.list(caller.tenant(), contentKind(kind))) {
          add.accept(stored.key().slug(), stored.version() + "@" + stored.updatedEpochMillis());
        }
      }
      case USER -> {
        // Reconcilers poll each service user together with its Secret.
      }
      case CONNECTION, STREAM -> {
        // Only SQL statements change them, and those change the ownership record too.
      }
    }
    return versions;
  }

  /**
   * Searches for an object that no longer has its name.
   *
   * @param id the UUID of a table; ignored for other kinds
   */
  public MissingObject locate(Caller caller, ManagedKind kind, String object, String id) {
    if (kind.isWebContent()) {
      boolean retained = trash.find(key(caller, kind, object)).isPresent();
      return new MissingObject(null, retained, retained);
    }
    String renamedTo =
        listRelations(caller).stream()
            .filter(table -> table.getUuid().equals(id))
            .map(table -> text(table.getName()))
            .findFirst()
            .orElse(null);
    List<DroppedTable> dropped = listDropped(caller);
    return new MissingObject(
        renamedTo,
        dropped.stream().anyMatch(table -> table.getUuid().equals(id)),
        dropped.stream()
            .filter(table -> text(table.getName()).equalsIgnoreCase(object))
            .limit(1)
            .anyMatch(table -> table.getUuid().equals(id)));
  }

  /** Restores a managed object if it is in the trash. */
  public void restore(Caller caller, ManagedKind kind, String object) {
    if (kind.isWebContent()) {
      trash.restore(caller, key(caller, kind, object));
      handover.moveContent(caller, load(caller, kind, object));
    }
  }

  /** Lists the privileges that the caller's roles grant on a table, which need not exist. */
  public List<String> listPrivileges(Caller caller, String namespace, String table) {
    Set<String> covering = new HashSet<>(Set.of("*"));
    for (String outer : spellings(namespace)) {
      covering.add(outer);
      spellings(table).forEach(inner -> covering.add(outer + "." + inner));
    }
    ListRolesRequest request = ListRolesRequest.newBuilder().setTenant(caller.tenant()).build();
    return meta.call(stub -> stub.listRoles(request)).getRolesList().stream()
        .filter(role -> caller.hasRole(role.getId()))
        .flatMap(role -> role.getGrantsList().stream())
        .filter(grant -> covering.contains(grant.getObject()))
        .flatMap(grant -> grant.getPrivilegesList().stream())
        .map(Privilege::name)
        .distinct()
        .toList();
  }

  /** A grant may quote a level that needs no quotes. */
  private static List<String> spellings(String level) {
    return List.of(SqlText.grantObject(List.of(level)), SqlText.name(level));
  }

  private List<Relation> listRelations(Caller caller) {
    ListRelationsRequest request =
        ListRelationsRequest.newBuilder()
            .setTenant(caller.tenant())
            .setPrincipal(caller.principal())
            .build();
    return MacroNames.omit(meta.call(stub -> stub.listRelations(request))).getRelationsList();
  }

  private List<DroppedTable> listDropped(Caller caller) {
    ListDroppedTablesRequest request =
        ListDroppedTablesRequest.newBuilder().setTenant(caller.tenant()).build();
    return meta.call(stub -> stub.listDroppedTables(request)).getTablesList();
  }

  private static String text(TableName name) {
    return String.join(".", name.getNamespaceList()) + "." + name.getName();
  }

  private static ContentKey key(Caller caller, ManagedKind kind, String slug) {
    return new ContentKey(caller.tenant(), contentKind(kind), slug);
  }

  private static ContentKind contentKind(ManagedKind kind) {
    return ContentKind.valueOf(kind.name());
  }
}
