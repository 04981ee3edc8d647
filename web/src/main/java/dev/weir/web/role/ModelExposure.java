package dev.weir.web.role;

import dev.weir.content.ContentCache;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.ListRolesRequest;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.crds.role.WarehouseRoleSpec;
import dev.weir.web.api.access.GrantEntry;
import dev.weir.web.api.access.OpenBaseTable;
import dev.weir.web.api.access.RoleRequest;
import dev.weir.web.session.Administrators;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks a role's grants for {@link OpenBaseTables} of the stored models and for {@link
 * WritableSources}. Thread-safe.
 */
public final class ModelExposure {
  /** Warnings become part of a condition's message, whose length is limited. */
  private static final int WARNED_TABLES_MAX = 5;

  private static final int WARNED_FILTER_LENGTH_MAX = 1_000;

  private final MetaServiceCalls meta;
  private final Function<String, List<QuerySource>> modelsOfTenant;

  ModelExposure(MetaServiceCalls meta, Function<String, List<QuerySource>> modelsOfTenant) {
    this.meta = meta;
    this.modelsOfTenant = modelsOfTenant;
  }

  /** Returns the check for the models of a cache. */
  public static ModelExposure of(MetaServiceCalls meta, ContentCache<QuerySource> models) {
    return new ModelExposure(
        meta,
        tenant ->
            models.list(tenant).stream()
                .map(model -> model.key().slug())
                .sorted()
                .flatMap(slug -> models.find(tenant, slug).stream())
                .map(ContentCache.Entry::parsed)
                .toList());
  }

  List<OpenBaseTable> list(Caller caller, Role role) {
    Administrators.require(caller, "manage roles");
    List<QuerySource> models =
        modelsOfTenant.apply(caller.tenant()).stream()
            .filter(model -> !model.joins().isEmpty())
            .toList();
    if (models.isEmpty()) {
      return List.of();
    }
    Map<String, OpenBaseTable> open = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    listCombined(caller, role, models).forEach(table -> open.put(table.table(), table));
    listOwn(caller, role.getGrantsList(), models).forEach(table -> open.put(table.table(), table));
    return List.copyOf(open.values());
  }

  private List<OpenBaseTable> listCombined(Caller caller, Role role, List<QuerySource> models) {
    ListRolesRequest roles = ListRolesRequest.newBuilder().setTenant(caller.tenant()).build();
    List<Role> stored = meta.call(stub -> stub.listRoles(roles)).getRolesList();
    if (!hasFilter(role) && stored.stream().noneMatch(ModelExposure::hasFilter)) {
      return List.of();
    }
    ListPrincipalsRequest users =
        ListPrincipalsRequest.newBuilder().setTenant(caller.tenant()).build();
    return new RoleCombinations(
            role, stored, meta.call(stub -> stub.listPrincipals(users)).getPrincipalsList(), models)
        .find();
  }

  private static boolean hasFilter(Role role) {
    return role.getGrantsList().stream().anyMatch(grant -> !grant.getRowFilter().isBlank());
  }

  private List<OpenBaseTable> listOwn(Caller caller, List<Grant> grants, List<QuerySource> models) {
    // Every reconciliation of a role gets here, so the catalog is listed only if a table is open.
    if (new OpenBaseTables(List.of(grants), table -> true).find(models).isEmpty()) {
      return List.of();
    }
    ListRelationsResponse catalog =
        meta.call(stub -> stub.listRelations(Scopes.list(caller).build()));
    return new OpenBaseTables(
            List.of(grants), table -> RoleChecker.isOwnTable(catalog, table.text()))
        .find(models);
  }

  /** Lists the warnings for a resource that is about to be applied. */
  public List<String> listWarnings(Caller caller, String name, WarehouseRoleSpec spec) {
    List<GrantEntry> grants =
        spec.grants().stream()
            .map(
                grant ->
                    new GrantEntry(
                        grant.object(),
                        grant.privileges().stream().map(Enum::name).toList(),
                        grant.rowFilter(),
                        grant.columnMasks()))
            .toList();
    return listWarnings(
        caller,
        RoleMessages.toMessage(caller.tenant(), name, new RoleRequest(spec.members(), grants)));
  }

  /** A filter is a separate warning, because the API server shortens long warnings. */
  List<String> listWarnings(Caller caller, Role role) {
    List<OpenBaseTable> open = list(caller, role);
    List<String> warnings = new ArrayList<>(listWritableSources(caller, role.getGrantsList()));
    for (OpenBaseTable table : open.stream().limit(WARNED_TABLES_MAX).toList()) {
      warnings.add(table.message());
      if (table.rowFilter() != null) {
        warnings.add(
            table.rowFilter().length() > WARNED_FILTER_LENGTH_MAX
                ? "The role's page shows the row filter that closes it."
                : "Close it with rowFilter: " + table.rowFilter());
      }
    }
    if (open.size() > WARNED_TABLES_MAX) {
      warnings.add("The role's page lists all " + open.size() + " open base tables.");
    }
    return warnings;
  }

  private List<String> listWritableSources(Caller caller, List<Grant> grants) {
    if (!WritableSources.mayOccurIn(grants)) {
      return List.of();
    }
    ListRelationsResponse catalog =
        meta.call(stub -> stub.listRelations(Scopes.list(caller).build()));
    List<String> all =
        grants.stream()
            .flatMap(grant -> WritableSources.listWarnings(grant, grants, catalog).stream())
            .toList();
    List<String> warnings = new ArrayList<>(all.stream().limit(WARNED_TABLES_MAX).toList());
    if (all.size() > WARNED_TABLES_MAX) {
      warnings.add("The role's page lists all " + all.size() + " warnings about writable tables.");
    }
    return warnings;
  }
}
