package dev.weir.meta.access;

import dev.weir.contracts.meta.v1.Privilege;
import java.util.Map;
import java.util.Set;

/**
 * One grant of a role.
 *
 * @param role name of the role
 * @param object the object of the grant
 * @param privileges the granted privileges
 * @param rowFilter SQL predicate over the relation's columns; empty for all rows
 * @param columnMasks the SQL expressions that replace column values, by column name
 * @param bound whether the grant follows its object through a rename and is deleted with it
 */
public record ResolvedGrant(
    String role,
    ObjectName object,
    Set<Privilege> privileges,
    String rowFilter,
    Map<String, String> columnMasks,
    boolean bound) {

  public ResolvedGrant {
    privileges = Set.copyOf(privileges);
    columnMasks = Map.copyOf(columnMasks);
  }
}
