package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.NameFilter;
import dev.weir.contracts.meta.v1.AttributeValues;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Namespace;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.contracts.meta.v1.Scope;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.access.ConnectionPolicy;
import dev.weir.meta.access.EffectiveAccess;
import dev.weir.meta.access.PolicyCombiner;
import dev.weir.meta.access.Subject;
import dev.weir.meta.catalog.CatalogContext;
import dev.weir.meta.catalog.CatalogRecords;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.RelationRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Resolves table and view names to their snapshots and a principal's policies, all in one
 * consistent read. Thread-safe.
 */
public final class RelationLookup {
  /** Maximum number of names per request. */
  public static final int NAMES_MAX = 1_000;

  /** Maximum number of relations per listing. */
  public static final int RELATIONS_MAX = 100_000;

  private static final byte[] FROM_FIRST = {};

  private final MetaLog log;
  private final AccessDirectory directory;
  private final ScopeStore scopes;
  private final Function<String, CatalogContext> tenants;

  public RelationLookup(
      MetaLog log,
      AccessDirectory directory,
      ScopeStore scopes,
      Function<String, CatalogContext> tenants) {
    this.tenants = tenants;
    this.scopes = scopes;
    this.log = log;
    this.directory = directory;
  }

  /** Resolves each name to its current metadata and the principal's policy. */
  public ResolveResponse resolve(ResolveRequest request) {
    CatalogContext context = tenants.apply(request.getTenant());
    PendingPolicies pending = new PendingPolicies(context);
    ResolveResponse response = pending.complete(resolve(request, pending));
    if (!request.getWithNarrowedSchemas()) {
      return response;
    }
    ResolveResponse.Builder extended = response.toBuilder();
    for (Relation.Builder relation : extended.getRelationsBuilderList()) {
      if (!relation.getMetadataLocation().isEmpty()) {
        relation.addAllNarrowedSchemaIds(
            context
                .metadata()
                .listNarrowedSchemas(
                    relation.getMetadataLocation(), relation.getKind() == RelationKind.VIEW));
      }
    }
    return extended.build();
  }

  private ResolveResponse resolve(ResolveRequest request, PendingPolicies pending) {
    if (request.getNamesCount() > NAMES_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a statement may reference at most "
              + NAMES_MAX
              + " tables and views, but this one references "
              + request.getNamesCount());
    }
    if (request.hasScope()) {
      return scopes.call(
          request.getScope(),
          state ->
              lookup(
                      state,
                      request.getScope(),
                      request.getLimitedByList(),
                      request.getGuestAttributesMap(),
                      pending)
                  .resolve(request)
                  .setVersion(version(state.view(), request.getTenant()))
                  .build());
    }
    return log.read(
        view -> {
          String tenant = request.getTenant();
          EffectiveAccess subject =
              directory.access(
                  view,
                  tenant,
                  request.getPrincipal(),
                  request.getLimitedByList(),
                  request.getGuestAttributesMap());
          ResolveResponse.Builder response = ResolveResponse.newBuilder();
          for (TableName name : request.getNamesList()) {
            response.addRelations(
                ConnectionPolicy.find(subject, name)
                    .orElseGet(() -> resolve(view, tenant, subject, name, pending)));
          }
          return response.setVersion(version(view, tenant)).build();
        });
  }

  private ScopedLookup lookup(
      ScopeState state,
      Scope scope,
      List<String> limitedBy,
      Map<String, AttributeValues> guestAttributes,
      PendingPolicies pending) {
    return new ScopedLookup(
        state,
        directory.access(
            state.view(), scope.getTenant(), scope.getPrincipal(), limitedBy, guestAttributes),
        pending);
  }

  private static Relation resolve(
      StateView view,
      String tenant,
      EffectiveAccess subject,
      TableName name,
      PendingPolicies pending) {
    Policy policy = subject.policy(objectOf(name.getNamespaceList(), name.getName()));
    Versioned<RelationRecord> found =
        CatalogRecords.relation(view, tenant, name.getNamespaceList(), name.getName());
    if (found == null || !Subject.makesVisible(policy)) {
      return Relation.newBuilder().setName(name).setPolicy(createOnly(policy)).build();
    }
    pending.add(name, found.value(), subject);
    return relation(name, found.value(), policy);
  }

  /**
   * Returns the policy to report for a table or view that does not exist or is hidden from the
   * principal. The policy reveals only whether the principal may create an object of that name.
   */
  static Policy createOnly(Policy policy) {
    return policy.getPrivilegesList().contains(Privilege.CREATE)
        ? PolicyCombiner.ofPrivileges(Set.of(Privilege.CREATE))
        : PolicyCombiner.ofPrivileges(Set.of());
  }

  static Relation relation(TableName name, RelationRecord record, Policy policy) {
    Relation.Builder relation =
        Relation.newBuilder()
            .setName(name)
            .setKind(record.getView() ? RelationKind.VIEW : RelationKind.TABLE)
            .setUuid(record.getUuid())
            .setMetadataLocation(record.getMetadataLocation())
            .setPolicy(policy);
    if (record.hasSnapshotId()) {
      relation.setSnapshotId(record.getSnapshotId());
    }
    return relation.build();
  }

  /** Lists the relations that the principal may read and the namespaces that are visible to it. */
  public ListRelationsResponse list(ListRelationsRequest request) {
    PendingPolicies pending = new PendingPolicies(tenants.apply(request.getTenant()));
    return pending.complete(list(request, pending));
  }

  private ListRelationsResponse list(ListRelationsRequest request, PendingPolicies pending) {
    if (request.hasScope()) {
      return scopes.call(
          request.getScope(),
          state ->
              lookup(state, request.getScope(), request.getLimitedByList(), Map.of(), pending)
                  .list(request));
    }
    return log.read(
        view ->
            list(
                view,
                directory.access(
                    view, request.getTenant(), request.getPrincipal(), request.getLimitedByList()),
                request,
                pending));
  }

  /** Lists the committed relations. */
  static ListRelationsResponse list(
      StateView view,
      EffectiveAccess subject,
      ListRelationsRequest request,
      PendingPolicies pending) {
    String tenant = request.getTenant();
    List<String> namespace = request.getNamespaceList();
    ListRelationsResponse.Builder response = ListRelationsResponse.newBuilder();
    List<StateView.Entry> namespaces =
        view.scan(StateKeys.namespacesBelow(tenant, List.of()), FROM_FIRST, RELATIONS_MAX);
    NameFilter filter = NameFilter.of(request).orElse(null);
    if (filter != null && namespace.isEmpty()) {
      for (StateView.Entry each : namespaces) {
        findMatching(view, tenant, StateKeys.namespaceOf(each.key()), filter)
            .forEach(entry -> addVisible(response, subject, entry, pending));
      }
    } else {
      byte[] prefix =
          namespace.isEmpty()
              ? StateKeys.relations(tenant)
              : StateKeys.relationsIn(tenant, namespace);
      for (StateView.Entry entry : view.scan(prefix, FROM_FIRST, RELATIONS_MAX)) {
        addVisible(response, subject, entry, pending);
      }
    }
    for (StateView.Entry entry : namespaces) {
      List<String> levels = StateKeys.namespaceOf(entry.key());
      if (subject.canSeeNamespace(levels)) {
        response.addNamespaces(
            Namespace.newBuilder()
                .addAllLevels(levels)
                .setComment(
                    CatalogRecords.namespaceOf(entry).getPropertiesOrDefault("comment", "")));
      }
    }
    return response.setVersion(version(view, tenant)).build();
  }

  /** Returns the relations of one namespace that a filter selects, in the order of a scan. */
  private static Collection<StateView.Entry> findMatching(
      StateView view, String tenant, List<String> namespace, NameFilter filter) {
    Map<byte[], StateView.Entry> found = new TreeMap<>(Arrays::compareUnsigned);
    for (String name : filter.names()) {
      byte[] key = StateKeys.relation(tenant, namespace, name);
      Versioned<byte[]> value = view.find(key);
      if (value != null) {
        found.put(key, new StateView.Entry(key, value));
      }
    }
    for (String pattern : filter.patterns()) {
      String start = pattern.split(String.valueOf(NameFilter.WILDCARD), 2)[0];
      byte[] prefix = StateKeys.relation(tenant, namespace, start);
      for (StateView.Entry entry : view.scan(prefix, FROM_FIRST, RELATIONS_MAX)) {
        if (NameFilter.matches(pattern, StateKeys.relationNameOf(entry.key()))) {
          found.put(entry.key(), entry);
        }
      }
    }
    return found.values();
  }

  private static void addVisible(
      ListRelationsResponse.Builder response,
      EffectiveAccess subject,
      StateView.Entry entry,
      PendingPolicies pending) {
    TableName name =
        TableName.newBuilder()
            .addAllNamespace(StateKeys.relationNamespaceOf(entry.key()))
            .setName(StateKeys.relationNameOf(entry.key()))
            .build();
    List<String> object = objectOf(name.getNamespaceList(), name.getName());
    if (subject.hasPrivilege(Privilege.SELECT, object)) {
      RelationRecord record = CatalogRecords.relationOf(entry);
      pending.add(name, record, subject);
      response.addRelations(relation(name, record, subject.policy(object)));
    }
  }

  private static List<String> objectOf(List<String> namespace, String name) {
    List<String> object = new ArrayList<>(namespace);
    object.add(name);
    return object;
  }

  private static long version(StateView view, String tenant) {
    Versioned<byte[]> marker = view.find(StateKeys.catalogVersion(tenant));
    return marker == null ? 0 : marker.changedAt();
  }
}
