package dev.weir.meta.access;

import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.meta.state.v1.ColumnBaseline;
import dev.weir.meta.state.v1.ColumnNames;
import dev.weir.meta.state.v1.GrantRecord;
import dev.weir.sql.PolicySubqueries;
import dev.weir.sql.PolicyValues;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One grant of a role.
 *
 * @param role name of the role
 * @param object the object of the grant
 * @param privileges the granted privileges
 * @param rowFilter SQL predicate over the relation's columns; empty for all rows
 * @param columnMasks the SQL expressions that replace column values, by column name
 * @param bound whether the grant follows its object through a rename and is deleted with it
 * @param baselines see {@link GrantRecord}
 * @param expectedColumns see {@link GrantRecord}
 */
public record ResolvedGrant(
    String role,
    ObjectName object,
    Set<Privilege> privileges,
    String rowFilter,
    Map<String, String> columnMasks,
    boolean bound,
    Map<String, ColumnBaseline> baselines,
    Map<String, ColumnNames> expectedColumns) {

  public ResolvedGrant {
    privileges = Set.copyOf(privileges);
    columnMasks = Map.copyOf(columnMasks);
  }

  /** Converts a stored grant. */
  public static ResolvedGrant of(String role, GrantRecord grant) {
    Set<Privilege> privileges = EnumSet.noneOf(Privilege.class);
    for (int number : grant.getPrivilegesList()) {
      Privilege privilege = Privilege.forNumber(number);
      // Ignore privileges that a later release introduced.
      if (privilege != null) {
        privileges.add(privilege);
      }
    }
    return new ResolvedGrant(
        role,
        ObjectName.parse(grant.getObject()),
        privileges,
        grant.getRowFilter(),
        grant.getColumnMasksMap(),
        grant.getBound(),
        grant.getBaselinesMap(),
        grant.getExpectedColumnsMap());
  }

  /** Returns whether the grant has a row filter or a mask. */
  public boolean isRestricted() {
    return !rowFilter.isEmpty() || !columnMasks.isEmpty();
  }

  /** Returns whether the grant has a row filter or mask for the first name but not the second. */
  public boolean restrictsOnly(List<String> name, List<String> other) {
    return isRestricted() && object.covers(name) && !object.covers(other);
  }

  boolean isBoundTo(List<String> name) {
    return bound && object.levels().equals(name);
  }

  ResolvedGrant with(ObjectName newObject, Map<String, String> masks) {
    return new ResolvedGrant(
        role, newObject, privileges, rowFilter, masks, bound, baselines, expectedColumns);
  }

  /** Returns the row filter, which may be empty, and the masks. */
  Stream<String> expressions() {
    return Stream.concat(Stream.of(rowFilter), columnMasks.values().stream());
  }

  /** Returns the grant as it applies to a relation; see {@link PolicySubqueries#qualify}. */
  ResolvedGrant qualified(List<String> name) {
    UnaryOperator<String> qualify = expression -> PolicySubqueries.qualify(expression, name);
    return map(qualify, qualify);
  }

  /**
   * Returns the names of the tables that the subqueries read when the grant applies to a relation.
   */
  public List<List<String>> sources(List<String> name) {
    return qualified(name)
        .expressions()
        .flatMap(each -> PolicySubqueries.tables(each).stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the grant with a user's name and attributes as literals. A missing attribute replaces
   * the whole expression, so that no NOT, OR or coalesce can turn it into access.
   *
   * @throws dev.weir.sql.SqlSyntaxException see {@link PolicyValues#bind}
   */
  ResolvedGrant forUser(Principal user) {
    Map<String, List<String>> attributes = UserAttributes.of(user);
    return map(
        filter -> PolicyValues.bind(filter, user.getName(), attributes::get).orElse("false"),
        mask -> PolicyValues.bind(mask, user.getName(), attributes::get).orElse("NULL"));
  }

  private ResolvedGrant map(UnaryOperator<String> filter, UnaryOperator<String> mask) {
    Map<String, String> masks = new HashMap<>(columnMasks);
    masks.replaceAll((column, expression) -> mask.apply(expression));
    return new ResolvedGrant(
        role,
        object,
        privileges,
        filter.apply(rowFilter),
        masks,
        bound,
        baselines,
        expectedColumns);
  }
}
