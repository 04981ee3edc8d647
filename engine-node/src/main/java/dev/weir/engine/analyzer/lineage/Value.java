package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.query.SourceColumn;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The lineage of a value in a query. Immutable.
 *
 * @param columns the source columns of tables and views; empty for a constant
 * @param fields the lineage of each field of a struct built by the query, by lowercase name
 */
record Value(Set<SourceColumn> columns, Map<String, Value> fields) {
  static final Value NOTHING = new Value(Set.of(), Map.of());

  static Value of(SourceColumn column) {
    return new Value(Set.of(column), Map.of());
  }

  static Value of(Set<SourceColumn> columns) {
    return new Value(columns, Map.of());
  }

  /** Returns the union of this lineage and another. */
  Value and(Value other) {
    Set<SourceColumn> all = new LinkedHashSet<>(columns);
    all.addAll(other.columns);
    return of(all);
  }

  /**
   * Returns the lineage of a nested field.
   *
   * @throws UncertainException if the value has several source columns and the field's source is
   *     unknown
   */
  Value field(List<String> path) {
    Value value = this;
    for (String name : path) {
      Value field = value.fields.get(name.toLowerCase(Locale.ROOT));
      if (field == null && value.columns.size() > 1) {
        throw new UncertainException();
      }
      value = field == null ? of(value.columns) : field;
    }
    return value;
  }
}
