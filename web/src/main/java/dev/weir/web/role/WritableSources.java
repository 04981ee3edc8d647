package dev.weir.web.role;

import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.sql.PolicySubqueries;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Finds the tables that a role may write and that the subqueries of its own policies read. A member
 * who writes such a table controls the policy. Pure functions.
 */
final class WritableSources {
  /** DELETE widens a policy that has NOT IN or NOT EXISTS. */
  private static final List<Privilege> WRITES =
      List.of(Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE);

  private WritableSources() {}

  /** Returns false if the grants cause no warning with any catalog. */
  static boolean mayOccurIn(List<Grant> grants) {
    return grants.stream()
            .flatMap(grant -> grant.getPrivilegesList().stream())
            .anyMatch(WRITES::contains)
        && grants.stream().flatMap(WritableSources::policies).anyMatch(PolicySubqueries::occurIn);
  }

  /** Lists the warnings about the row filter and masks of one of a role's grants. */
  static List<String> listWarnings(Grant grant, List<Grant> all, ListRelationsResponse catalog) {
    return policies(grant)
        .flatMap(policy -> PolicySubqueries.tables(policy).stream())
        .flatMap(
            name ->
                name.size() > 1
                    ? Stream.of(String.join(".", name))
                    : listNamespaces(grant, catalog).stream()
                        .map(namespace -> namespace + "." + name.getFirst()))
        .distinct()
        .sorted()
        .filter(table -> !listWrites(all, table).isEmpty())
        .map(
            table ->
                "Members can reveal hidden data of %s by writing %s, which its row filter or mask reads. Revoke %s on that table, or read another table."
                    .formatted(grant.getObject(), table, String.join(", ", listWrites(all, table))))
        .toList();
  }

  private static Stream<String> policies(Grant grant) {
    return Stream.concat(
        Stream.of(grant.getRowFilter()), grant.getColumnMasksMap().values().stream());
  }

  /** Lists the namespaces in which the grant's policies resolve an unqualified table. */
  private static List<String> listNamespaces(Grant grant, ListRelationsResponse catalog) {
    List<String> existing =
        catalog.getRelationsList().stream()
            .map(relation -> relation.getName())
            .filter(table -> covers(grant, RoleChecker.dotted(table)))
            .map(table -> String.join(".", table.getNamespaceList()))
            .distinct()
            .toList();
    // A role is often applied before its tables exist.
    return existing.isEmpty()
        ? List.of(RoleChecker.unquoted(grant.getObject()).replaceFirst("\\.[^.]*$", ""))
        : existing;
  }

  private static List<String> listWrites(List<Grant> grants, String table) {
    return grants.stream()
        .filter(grant -> covers(grant, table))
        .flatMap(grant -> grant.getPrivilegesList().stream())
        .filter(WRITES::contains)
        .distinct()
        .sorted()
        .map(Privilege::name)
        .toList();
  }

  private static boolean covers(Grant grant, String table) {
    return RoleChecker.covers(
        grant.getObject().toLowerCase(Locale.ROOT), table.toLowerCase(Locale.ROOT));
  }
}
