package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.query.SourceColumn;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The names that are visible at one point of a query.
 *
 * @param columns the columns of the FROM clause
 * @param aliases earlier select list aliases, by lowercase name; extended while the select list is
 *     read
 * @param outer the enclosing scope; null at the top level
 */
record Scope(List<ScopeColumn> columns, Map<String, ValueLineage> aliases, @Nullable Scope outer) {

  static final Scope EMPTY = new Scope(List.of(), Map.of(), null);

  /**
   * Names that DuckDB treats as function calls without parentheses unless a column has the same
   * name.
   */
  private static final Set<String> FUNCTIONS =
      Set.of("current_date", "current_time", "current_timestamp", "localtime", "localtimestamp");

  /** Returns the nested scope of a FROM clause with the given columns. */
  Scope with(List<ScopeColumn> from) {
    return new Scope(from, new HashMap<>(), this);
  }

  /**
   * Resolves a reference such as {@code column}, {@code table.column} or {@code column.field}.
   *
   * @throws UnknownLineageException if the reference is unknown or ambiguous
   */
  ValueLineage find(List<String> path) {
    for (Scope scope = this; scope != null; scope = scope.outer) {
      ValueLineage found = scope.findHere(path);
      if (found != null) {
        return found;
      }
    }
    if (path.size() == 1 && FUNCTIONS.contains(path.getFirst().toLowerCase(Locale.ROOT))) {
      return ValueLineage.EMPTY;
    }
    throw new UnknownLineageException();
  }

  private @Nullable ValueLineage findHere(List<String> path) {
    String first = path.getFirst();
    ValueLineage found = path.size() > 1 ? findIn(first, path.subList(1, path.size())) : null;
    if (found == null) {
      ValueLineage column = only(each -> !each.merged() && each.hasName(first));
      column = column == null ? aliases.get(first.toLowerCase(Locale.ROOT)) : column;
      found = column == null ? null : column.field(path.subList(1, path.size()));
    }
    // The table may be qualified by a namespace and a catalog.
    for (int table = 1; found == null && table < path.size() - 1; table++) {
      found = findIn(path.get(table), path.subList(table + 1, path.size()));
    }
    return found == null && path.size() == 1 ? row(first) : found;
  }

  private @Nullable ValueLineage findIn(String relation, List<String> path) {
    ValueLineage column = only(each -> each.belongsTo(relation) && each.hasName(path.getFirst()));
    return column == null ? null : column.field(path.subList(1, path.size()));
  }

  private @Nullable ValueLineage only(Predicate<ScopeColumn> filter) {
    List<ScopeColumn> found = columns.stream().filter(filter).toList();
    if (found.size() > 1) {
      throw new UnknownLineageException();
    }
    return found.isEmpty() ? null : found.getFirst().value();
  }

  /**
   * Resolves a table name that is used as a value, as in {@code SELECT t FROM t}, where it denotes
   * the whole row.
   */
  private @Nullable ValueLineage row(String relation) {
    List<ScopeColumn> all = columns.stream().filter(column -> column.belongsTo(relation)).toList();
    Set<SourceColumn> sources = new LinkedHashSet<>();
    all.forEach(column -> sources.addAll(column.value().columns()));
    return all.isEmpty() ? null : ValueLineage.of(sources);
  }
}
