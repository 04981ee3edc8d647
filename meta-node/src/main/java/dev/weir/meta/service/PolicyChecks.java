package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.AuthorizeRenameResponse;
import dev.weir.contracts.meta.v1.ClosedTable;
import dev.weir.contracts.meta.v1.ListClosedTablesRequest;
import dev.weir.contracts.meta.v1.ListClosedTablesResponse;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.Scope;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.access.EffectiveAccess;
import dev.weir.meta.access.ObjectName;
import dev.weir.meta.access.PolicySource;
import dev.weir.meta.access.RelationPolicy;
import dev.weir.meta.access.RenameRule;
import dev.weir.meta.access.ResolvedGrant;
import dev.weir.meta.access.SourceFit;
import dev.weir.meta.access.Subject;
import dev.weir.meta.catalog.CatalogContext;
import dev.weir.meta.catalog.CatalogPolicies;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.state.v1.RoleRecord;
import dev.weir.sql.ColumnReferences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Authorizes the renames of SQL statements, and finds the tables that are closed to roles.
 * Thread-safe.
 */
public final class PolicyChecks {
  /** Maximum number of closed tables that are reported for one role. */
  private static final int CLOSED_MAX = 100;

  private final AccessDirectory directory;
  private final ScopeStore scopes;
  private final Function<String, CatalogContext> tenants;

  /** A relation as a request sees it, with the renames and drops of the request's transaction. */
  private record Found(RelationRecord record, Map<List<String>, List<String>> moves) {}

  public PolicyChecks(
      AccessDirectory directory, ScopeStore scopes, Function<String, CatalogContext> tenants) {
    this.directory = directory;
    this.scopes = scopes;
    this.tenants = tenants;
  }

  /** Applies the {@link RenameRule} to the principal and to each user who limits it. */
  AuthorizeRenameResponse authorizeRename(ResolveRequest request) {
    if (request.getNamesCount() != 2) {
      throw new WeirException(ErrorCode.BAD_REQUEST, "a rename needs the old and the new name");
    }
    CatalogContext context = tenants.apply(request.getTenant());
    CatalogPolicies policies = new CatalogPolicies(context);
    List<String> from = ScopedNames.of(request.getNames(0));
    Found found =
        find(policies, request.getScope(), from)
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.TABLE_NOT_FOUND,
                        ScopedNames.text(from) + " was dropped or renamed by another statement",
                        "Run SHOW TABLES to list the available tables."));
    EffectiveAccess access =
        context
            .log()
            .read(
                view ->
                    directory.access(
                        view,
                        request.getTenant(),
                        request.getPrincipal(),
                        request.getLimitedByList()));
    List<Subject> roles = policies.loadRoleSubjects();
    for (Subject user : access.after(found.moves()).subjects()) {
      RenameRule.require(
          user, policies.on(from, found.record()), ScopedNames.of(request.getNames(1)), roles);
    }
    return AuthorizeRenameResponse.getDefaultInstance();
  }

  ListClosedTablesResponse listClosed(ListClosedTablesRequest request) {
    CatalogPolicies policies = new CatalogPolicies(tenants.apply(request.getTenant()));
    Map<String, RoleRecord> roles = policies.loadRoles();
    roles
        .keySet()
        .removeIf(role -> !request.getRole().isEmpty() && !role.equals(request.getRole()));
    roles
        .entrySet()
        .removeIf(
            role ->
                Subject.ofRole(role.getKey(), role.getValue()).grants().stream()
                    .noneMatch(ResolvedGrant::isRestricted));
    ListClosedTablesResponse.Builder response = ListClosedTablesResponse.newBuilder();
    if (roles.isEmpty()) {
      return response.build();
    }
    if (request.hasName()) {
      List<String> name = ScopedNames.of(request.getName());
      find(policies, request.getScope(), name)
          .ifPresent(
              found ->
                  roles.forEach(
                      (role, record) -> {
                        RoleRecord committed =
                            found.moves().containsKey(name)
                                ? policies.expectColumns(record, name)
                                : record;
                        findClosed(
                                Subject.ofRole(role, committed).after(found.moves()),
                                policies.on(name, found.record()))
                            .ifPresent(response::addTables);
                      }));
      roles
          .values()
          .removeIf(
              role ->
                  role.getGrantsList().stream().noneMatch(grant -> SourceFit.reads(grant, name)));
    }
    if (!roles.isEmpty()) {
      List<RelationPolicy> relations = new ArrayList<>();
      var sources = sources(policies, request);
      policies.forEachRelation((name, record) -> relations.add(policies.on(name, record, sources)));
      roles.forEach(
          (role, record) -> {
            Subject subject = Subject.ofRole(role, record);
            relations.stream()
                .filter(
                    relation ->
                        !request.hasName()
                            || dependsOn(
                                subject, relation.name(), ScopedNames.of(request.getName())))
                .flatMap(relation -> findClosed(subject, relation).stream())
                .limit(CLOSED_MAX)
                .forEach(response::addTables);
          });
    }
    return response.build();
  }

  /**
   * Returns the committed tables, without the request's table if its transaction has removed it.
   */
  private Function<List<String>, Optional<PolicySource>> sources(
      CatalogPolicies policies, ListClosedTablesRequest request) {
    var committed = policies.sources(Map.of());
    if (!request.hasName()) {
      return committed;
    }
    List<String> name = ScopedNames.of(request.getName());
    return find(policies, request.getScope(), name).isPresent()
        ? committed
        : committed.andThen(found -> found.filter(source -> !source.name().equals(name)));
  }

  /** Returns whether a role's policy on a relation has a subquery that reads another table. */
  private static boolean dependsOn(Subject role, List<String> relation, List<String> source) {
    return !relation.equals(source)
        && role.grants().stream()
            .anyMatch(
                grant ->
                    grant.object().covers(relation)
                        && grant.sources(relation).stream()
                            .anyMatch(
                                read ->
                                    read.equals(source)
                                        || read.stream()
                                            .map(ColumnReferences::fold)
                                            .toList()
                                            .equals(source)));
  }

  private static Optional<ClosedTable> findClosed(Subject role, RelationPolicy relation) {
    if (!role.hasPrivilege(Privilege.SELECT, relation.name())) {
      return Optional.empty();
    }
    String reason;
    try {
      reason = relation.of(role).getClosed();
    } catch (WeirException unreadable) {
      reason = "its metadata cannot be read";
    }
    return reason.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ClosedTable.newBuilder()
                .setRole(role.principal().getName())
                .setTable(new ObjectName(relation.name()).text())
                .setReason(reason)
                .build());
  }

  private Optional<Found> find(CatalogPolicies policies, Scope scope, List<String> name) {
    if (scope.getTransaction().isEmpty()) {
      return policies.find(name).map(record -> new Found(record, Map.of()));
    }
    return scopes.call(
        scope,
        state ->
            Optional.ofNullable(state.overlay().find(name))
                .map(
                    relation ->
                        new Found(
                            ScopedLookup.withFormerNames(relation), state.overlay().moves())));
  }
}
