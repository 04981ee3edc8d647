package dev.weir.engine.analyzer.lineage;

import org.jspecify.annotations.Nullable;

/**
 * A column of something in FROM, or of an answer.
 *
 * @param relation by which name it can be told from others; empty: by none
 * @param name null when the engine makes one up
 * @param value what is in it
 * @param merged whether only its full name means it: a join shows it together with another one
 */
record Column(String relation, @Nullable String name, Value value, boolean merged) {

  /** One of an answer. */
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
