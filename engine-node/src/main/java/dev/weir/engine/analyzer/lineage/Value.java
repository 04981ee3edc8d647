package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.query.SourceColumn;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A value of a query by the columns that it is made of. Immutable.
 *
 * @param columns of tables and views; empty for a constant
 * @param fields of a struct that the query itself has put together, by name in lower case
 */
record Value(Set<SourceColumn> columns, Map<String, Value> fields) {
  static final Value NOTHING = new Value(Set.of(), Map.of());

  static Value of(SourceColumn column) {
    return new Value(Set.of(column), Map.of());
  }

  static Value of(Set<SourceColumn> columns) {
    return new Value(columns, Map.of());
  }

  /** One that is made of both. */
  Value and(Value other) {
    Set<SourceColumn> all = new LinkedHashSet<>(columns);
    all.addAll(other.columns);
    return of(all);
  }

  /**
   * What is inside of it.
   *
   * @throws UncertainException when it is made of several columns, and which is in the field is not
   *     known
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
