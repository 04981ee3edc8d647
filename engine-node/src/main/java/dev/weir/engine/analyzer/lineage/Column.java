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
record Column(String relation, @Nullable String name, Value value, boolean merged) {

  /** Creates an unqualified result column. */
  static Column of(@Nullable String name, Value value) {
    return new Column("", name, value, false);
  }

  Column in(String newRelation, @Nullable String newName) {
    return new Column(newRelation, newName, value, false);
  }

  Column asMerged() {
    return new Column(relation, name, value, true);
  }

  boolean isCalled(String other) {
    return name != null && name.equalsIgnoreCase(other);
  }

  boolean isOf(String other) {
    return !relation.isEmpty() && relation.equalsIgnoreCase(other);
  }
}
