package dev.weir.engine.analyzer.lineage;

import org.jspecify.annotations.Nullable;

/**
 * A column of a FROM item or of a query result, during lineage analysis.
 *
 * @param relation the qualifier by which the column can be referenced; empty if none
 * @param name null if DuckDB generates the name
 * @param value the lineage of the column's values
 * @param merged whether a join merged the column with another, so that only a qualified name refers
 *     to it
 */
record ScopeColumn(String relation, @Nullable String name, ValueLineage value, boolean merged) {

  /** Creates an unqualified result column. */
  static ScopeColumn of(@Nullable String name, ValueLineage value) {
    return new ScopeColumn("", name, value, false);
  }

  ScopeColumn in(String newRelation, @Nullable String newName) {
    return new ScopeColumn(newRelation, newName, value, false);
  }

  ScopeColumn asMerged() {
    return new ScopeColumn(relation, name, value, true);
  }

  boolean hasName(String other) {
    return name != null && name.equalsIgnoreCase(other);
  }

  boolean belongsTo(String other) {
    return !relation.isEmpty() && relation.equalsIgnoreCase(other);
  }
}
