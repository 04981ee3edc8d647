package dev.weir.meta.service;

import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Namespace;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.meta.access.ConnectionPolicy;
import dev.weir.meta.access.EffectiveAccess;
import dev.weir.meta.access.ObjectName;
import dev.weir.meta.access.PolicyCombiner;
import dev.weir.meta.access.Subject;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.state.v1.SessionRecord;
import dev.weir.meta.state.v1.SqlTransactionRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Resolves and lists relations as one scope sees them, with the principal's current grants as they
 * will be after the transaction's renames and drops. Valid only within one read of the state.
 */
final class ScopedLookup {
  private static final Comparator<Relation> BY_NAME =
      Comparator.comparing(
              (Relation relation) -> ScopedNames.text(relation.getName().getNamespaceList()))
          .thenComparing(relation -> relation.getName().getName());

  private final ScopeState state;
  private final CatalogOverlay overlay;
  private final PendingPolicies pending;
  private final EffectiveAccess access;

  /**
   * @param committed the principal's permissions outside the transaction
   */
  ScopedLookup(ScopeState state, EffectiveAccess committed, PendingPolicies pending) {
    this.state = state;
    this.overlay = state.overlay();
    this.pending = pending;
    this.access = committed.after(overlay.moves());
    overlay.changed().stream()
        .filter(relation -> !CatalogOverlay.isMoved(relation))
        .forEach(relation -> pending.addStaged(relation.getStaged()));
  }

  ResolveResponse.Builder resolve(ResolveRequest request) {
    ResolveResponse.Builder response = ResolveResponse.newBuilder().setScoped(true);
    request
        .getNamesList()
        .forEach(
            name ->
                response.addRelations(
                    ConnectionPolicy.find(access, name).orElseGet(() -> resolve(name, request))));
    return response;
  }

  private Relation resolve(TableName written, ResolveRequest request) {
    List<String> name = ScopedNames.of(written);
    SqlTransactionRecord.Relation found = overlay.find(name);
    Relation relation = found == null ? null : describe(found);
    if (found != null && relation != null && Subject.makesVisible(relation.getPolicy())) {
      if (state.inTransaction()) {
        overlay.pin(found);
        if (request.hasForeignSnapshotId() && !found.hasForeignSnapshotId()) {
          found = overlay.pinForeignSnapshot(found, request.getForeignSnapshotId());
        }
      }
      return found.hasForeignSnapshotId()
          ? relation.toBuilder().setForeignSnapshotId(found.getForeignSnapshotId()).build()
          : relation;
    }
    SessionRecord.Table former =
        ScopedNames.isTemporary(name) ? state.temporary().find(name.getLast()) : null;
    return Relation.newBuilder()
        .setName(written)
        .setPolicy(RelationLookup.createOnly(policy(name)))
        .setExpired(former != null && !former.hasPointer())
        .build();
  }

  private Policy policy(List<String> name) {
    return ScopedNames.isTemporary(name) ? PolicyCombiner.ADMIN : access.policy(name);
  }

  private Relation describe(SqlTransactionRecord.Relation relation) {
    List<String> name = relation.getNameList();
    Policy policy = policy(name);
    boolean temporary = ScopedNames.isTemporary(name);
    boolean moved = CatalogOverlay.isMoved(relation);
    if (!temporary) {
      pending.add(ScopedNames.message(name), withFormerNames(relation), access);
    }
    return RelationLookup.relation(ScopedNames.message(name), relation.getStaged(), policy)
        .toBuilder()
        .setScoped(moved || temporary)
        .build();
  }

  /** Returns the staged version of a relation, with the names that it had before. */
  static RelationRecord withFormerNames(SqlTransactionRecord.Relation relation) {
    RelationRecord.Builder staged =
        relation.getStaged().toBuilder()
            .clearFormerNames()
            .addAllFormerNames(relation.getBase().getFormerNamesList());
    if (relation.hasBase() && CatalogOverlay.isMoved(relation)) {
      staged.addFormerNames(new ObjectName(relation.getBaseNameList()).text());
    }
    return staged.build();
  }

  /** Lists relations without pinning them. */
  ListRelationsResponse list(ListRelationsRequest request) {
    ListRelationsResponse.Builder response =
        RelationLookup.list(state.view(), access, request, pending).toBuilder().setScoped(true);
    Set<List<String>> replaced = new HashSet<>();
    overlay.used().forEach(relation -> replaced.add(List.copyOf(relation.getBaseNameList())));
    List<Relation> relations = new ArrayList<>(response.getRelationsList());
    relations.removeIf(relation -> replaced.contains(ScopedNames.of(relation.getName())));
    List<Relation> own = listOwn(replaced);
    own.stream()
        .filter(
            relation ->
                request.getNamespaceCount() == 0
                    || request.getNamespaceList().equals(relation.getName().getNamespaceList()))
        .forEach(relations::add);
    if (!own.isEmpty()) {
      relations.sort(BY_NAME);
    }
    List<Namespace> remaining = new ArrayList<>(response.getNamespacesList());
    remaining.removeIf(each -> overlay.droppedNamespaces().contains(each.getLevelsList()));
    response.clearNamespaces().addAllNamespaces(remaining);
    List<List<String>> namespaces = new ArrayList<>(overlay.newNamespaces());
    namespaces.removeIf(levels -> !access.canSeeNamespace(levels));
    if (own.stream().anyMatch(each -> Scopes.isTemporary(each.getName().getNamespaceList()))) {
      namespaces.add(List.of(Scopes.TEMPORARY));
    }
    namespaces.forEach(
        levels -> response.addNamespaces(Namespace.newBuilder().addAllLevels(levels)));
    return response.clearRelations().addAllRelations(relations).build();
  }

  /** Returns the readable relations that the transaction has used, and the temporary tables. */
  private List<Relation> listOwn(Set<List<String>> replaced) {
    List<SqlTransactionRecord.Relation> own = new ArrayList<>(overlay.used());
    own.removeIf(relation -> relation.getNameCount() == 0 || overlay.isGone(relation));
    for (SessionRecord.Table table : state.temporary().list()) {
      List<String> name = List.of(Scopes.TEMPORARY, table.getName());
      SqlTransactionRecord.Relation found = replaced.contains(name) ? null : overlay.find(name);
      if (found != null && !own.contains(found)) {
        own.add(found);
      }
    }
    return own.stream()
        .map(this::describe)
        .filter(relation -> relation.getPolicy().getPrivilegesList().contains(Privilege.SELECT))
        .toList();
  }
}
