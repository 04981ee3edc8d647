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
record ValueLineage(Set<SourceColumn> columns, Map<String, ValueLineage> fields) {
  static final ValueLineage EMPTY = new ValueLineage(Set.of(), Map.of());

  static ValueLineage of(SourceColumn column) {
    return new ValueLineage(Set.of(column), Map.of());
  }

  static ValueLineage of(Set<SourceColumn> columns) {
    return new ValueLineage(columns, Map.of());
  }

  /** Returns the union of this lineage and another. */
  ValueLineage union(ValueLineage other) {
    Set<SourceColumn> all = new LinkedHashSet<>(columns);
    all.addAll(other.columns);
    return of(all);
  }

  /**
   * Returns the lineage of a nested field.
   *
   * @throws UnknownLineageException if the value has several source columns and the field's source
   *     is unknown
   */
  ValueLineage field(List<String> path) {
    ValueLineage value = this;
    for (String name : path) {
      ValueLineage field = value.fields.get(name.toLowerCase(Locale.ROOT));
      if (field == null && value.columns.size() > 1) {
        throw new UnknownLineageException();
      }
      value = field == null ? of(value.columns) : field;
    }
    return value;
  }
}
