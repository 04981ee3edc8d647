package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.NameFilter;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.metadata.IcebergMetadataCache;
import dev.weir.engine.analyzer.metadata.RelationShape;
import dev.weir.engine.analyzer.parse.EnumTypes;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.SchemaRows;
import dev.weir.sql.Identity;
import dev.weir.sql.SqlText;
import dev.weir.sql.TableConstraint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the objects and privileges that a caller may see from the meta service. Thread-safe. */
final class CatalogSource {
  private final MetaServiceCalls calls;
  private final MetaClient meta;
  private final IcebergMetadataCache metadata;
  private final OidIndex oids = new OidIndex();

  /** A privilege that was granted to a role on one table or view. */
  record TableGrant(long relation, String grantee, String privilege) {}

  CatalogSource(MetaServiceBlockingStub stub, IcebergMetadataCache metadata) {
    this.calls = new MetaServiceCalls(stub);
    this.meta = new MetaClient(stub);
    this.metadata = metadata;
  }

  /** Loads the contents as the caller's session and transaction see them. */
  CatalogContents load(Caller caller, SqlDialect dialect) {
    ListRelationsResponse listed = listWithSequences(caller);
    CatalogContents contents = contentsOf(listed, dialect, null);
    boolean unused = oids.record(contents);
    return contents;
  }

  /** Like {@link #load(Caller, SqlDialect)}, but may omit the relations that are not selected. */
  CatalogContents load(Caller caller, SqlDialect dialect, RelationSelection selection) {
    Set<String> names = new HashSet<>(selection.names());
    selection.oids().forEach(oid -> oids.findTableName(oid).ifPresent(names::add));
    if (names.size() + selection.patterns().size() > NameFilter.SIZE_MAX) {
      return load(caller, dialect);
    }
    NameFilter filter = new NameFilter(names, selection.patterns());
    NameFilter stored = new NameFilter(withSequenceNames(names), filter.patterns());
    ListRelationsResponse listed = retain(omitMacros(meta.listWithMacros(caller, stored)), stored);
    CatalogContents contents = contentsOf(listed, dialect, filter);
    return oids.record(contents)
            && selection.oids().stream().allMatch(contents::covers)
            && !contents.hasForeignKey()
            && (selection.isFoundIn(contents) || !selectsOtherObject(caller, filter))
        ? contents
        : load(caller, dialect);
  }

  private ListRelationsResponse listWithSequences(Caller caller) {
    return omitMacros(meta.listWithMacros(caller));
  }

  private static Set<String> withSequenceNames(Set<String> names) {
    Set<String> all = new HashSet<>(names);
    names.forEach(name -> all.add(MacroNames.storedSequence(name)));
    return all;
  }

  private static ListRelationsResponse omitMacros(ListRelationsResponse all) {
    return MacroNames.omit(all).toBuilder()
        .addAllRelations(
            all.getRelationsList().stream()
                .filter(
                    each ->
                        each.getKind() == RelationKind.VIEW
                            && MacroNames.isSequence(each.getName().getName()))
                .toList())
        .build();
  }

  /**
   * A name that no table has may be that of a sequence, or of an index or constraint of any table.
   */
  private boolean selectsOtherObject(Caller caller, NameFilter filter) {
    return SchemaRows.shapes(listWithSequences(caller), metadata).entrySet().stream()
        .flatMap(each -> otherNames(each.getKey().name(), each.getValue()))
        .anyMatch(filter::matches);
  }

  private static Stream<String> otherNames(String relation, RelationShape shape) {
    return MacroNames.isSequence(relation)
        ? Stream.of(MacroNames.shown(relation))
        : Stream.concat(
            shape.constraints().stream().map(TableConstraint::name),
            shape.columns().stream()
                .filter(column -> Identity.find(column.defaultSql()).isPresent())
                .map(column -> Identity.sequenceName(relation, column.name())));
  }

  private CatalogContents contentsOf(
      ListRelationsResponse listed, SqlDialect dialect, @Nullable NameFilter filter) {
    DialectListing listing = new DialectListing(dialect);
    ListRelationsResponse shown = listing.rename(listed);
    Map<RelationName, RelationShape> shapes = new HashMap<>();
    SchemaRows.shapes(shown, metadata)
        .forEach((name, shape) -> shapes.put(name, listing.asWritten(shape)));
    return CatalogContents.of(shown, shapes, filter);
  }

  /** Removes the relations that a filter does not select, but not their namespaces. */
  private static ListRelationsResponse retain(ListRelationsResponse listed, NameFilter filter) {
    ListRelationsResponse.Builder retained = listed.toBuilder().clearRelations();
    Set<List<String>> namespaces = new HashSet<>();
    listed.getNamespacesList().forEach(each -> namespaces.add(each.getLevelsList()));
    for (Relation relation : listed.getRelationsList()) {
      List<String> namespace = relation.getName().getNamespaceList();
      if (namespaces.add(namespace)) {
        retained.addNamespacesBuilder().addAllLevels(namespace);
      }
      if (filter.matches(relation.getName().getName())) {
        retained.addRelations(relation);
      }
    }
    return retained.build();
  }

  /** A type that CREATE TYPE has defined. */
  record EnumType(long oid, long namespace, String name, List<String> labels) {}

  /** Lists the enum types that the caller can see. */
  List<EnumType> listEnumTypes(Caller caller, SqlDialect dialect, CatalogContents contents) {
    ListRelationsResponse.Builder stored = ListRelationsResponse.newBuilder();
    meta.listWithMacros(caller).getRelationsList().stream()
        .filter(relation -> MacroNames.isType(relation.getName().getName()))
        .forEach(stored::addRelations);
    Set<Long> used = new HashSet<>();
    List<EnumType> types = new ArrayList<>();
    for (var view :
        SchemaRows.shapes(new DialectListing(dialect).rename(stored.build()), metadata)
            .entrySet()) {
      RelationName name = view.getKey();
      var schema = contents.findSchema(each -> each.name().equals(name.namespace()));
      var type = EnumTypes.parse(view.getValue().query());
      if (schema.isPresent() && type.isPresent()) {
        types.add(
            new EnumType(
                CatalogContents.oid("type " + name, used),
                schema.get().oid(),
                MacroNames.shown(name.name()),
                type.get().labels()));
      }
    }
    return types;
  }

  /** Returns whether the caller may create tables of any name in a namespace. */
  boolean mayCreateIn(Caller caller, String namespace) {
    // Meta reports CREATE in the policy of a name that does not exist.
    RelationName unused = new RelationName(namespace, UUID.randomUUID().toString());
    return meta.resolve(caller, List.of(unused))
        .getRelations(0)
        .getPolicy()
        .getPrivilegesList()
        .contains(Privilege.CREATE);
  }

  /**
   * Lists the committed grants that name a listed relation itself. As in SHOW GRANTS, an
   * administrator sees those of all roles, and any other caller those of their own roles.
   */
  List<TableGrant> listGrants(Caller caller, SqlDialect dialect, CatalogContents contents) {
    Map<String, Long> objects = new HashMap<>();
    for (CatalogContents.Entry entry : contents.entries()) {
      String namespace = dialect.namespaceOf(entry.name().namespace());
      List<String> levels = new ArrayList<>(List.of(namespace.split("\\.", -1)));
      levels.add(entry.name().name());
      objects.putIfAbsent(SqlText.grantObject(levels), entry.oid());
    }
    ListRolesRequest request = ListRolesRequest.newBuilder().setTenant(caller.tenant()).build();
    List<TableGrant> grants = new ArrayList<>();
    for (Role role : calls.call(stub -> stub.listRoles(request)).getRolesList()) {
      if (!caller.admin() && !caller.roles().contains(role.getName())) {
        continue;
      }
      for (Grant grant : role.getGrantsList()) {
        Long oid = objects.get(grant.getObject());
        if (oid != null) {
          grant
              .getPrivilegesList()
              .forEach(held -> grants.add(new TableGrant(oid, role.getName(), held.name())));
        }
      }
    }
    return grants;
  }
}
