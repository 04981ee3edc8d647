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
 * @param common the columns of common table expressions, by lowercase name
 * @param outer the enclosing scope; null at the top level
 */
record Scope(
    List<Column> columns,
    Map<String, Value> aliases,
    Map<String, List<Column>> common,
    @Nullable Scope outer) {
  static final Scope NOTHING = new Scope(List.of(), Map.of(), Map.of(), null);

  /**
   * Names that DuckDB treats as function calls without parentheses unless a column has the same
   * name.
   */
  private static final Set<String> FUNCTIONS =
      Set.of("current_date", "current_time", "current_timestamp", "localtime", "localtimestamp");

  /** Returns the nested scope of a FROM clause with the given columns. */
  Scope with(List<Column> from) {
    return new Scope(from, new HashMap<>(), common, this);
  }

  /** Returns this scope with the given common table expressions. */
  Scope withCommon(Map<String, List<Column>> known) {
    return new Scope(columns, aliases, known, outer);
  }

  /**
   * Resolves a reference such as {@code column}, {@code table.column} or {@code column.field}.
   *
   * @throws UncertainException if the reference is unknown or ambiguous
   */
  Value find(List<String> path) {
    for (Scope scope = this; scope != null; scope = scope.outer) {
      Value found = scope.findHere(path);
      if (found != null) {
        return found;
      }
    }
    if (path.size() == 1 && FUNCTIONS.contains(path.getFirst().toLowerCase(Locale.ROOT))) {
      return Value.NOTHING;
    }
    throw new UncertainException();
  }

  private @Nullable Value findHere(List<String> path) {
    String first = path.getFirst();
    Value found = path.size() > 1 ? findIn(first, path.subList(1, path.size())) : null;
    if (found == null) {
      Value column = only(each -> !each.merged() && each.isCalled(first));
      column = column == null ? aliases.get(first.toLowerCase(Locale.ROOT)) : column;
      found = column == null ? null : column.field(path.subList(1, path.size()));
    }
    // The table may be qualified by a namespace and a catalog.
    for (int table = 1; found == null && table < path.size() - 1; table++) {
      found = findIn(path.get(table), path.subList(table + 1, path.size()));
    }
    return found == null && path.size() == 1 ? row(first) : found;
  }

  private @Nullable Value findIn(String relation, List<String> path) {
    Value column = only(each -> each.isOf(relation) && each.isCalled(path.getFirst()));
    return column == null ? null : column.field(path.subList(1, path.size()));
  }

  private @Nullable Value only(Predicate<Column> wanted) {
    List<Column> found = columns.stream().filter(wanted).toList();
    if (found.size() > 1) {
      throw new UncertainException();
    }
    return found.isEmpty() ? null : found.getFirst().value();
  }

  /** Resolves a bare table name, which denotes the whole row. */
  private @Nullable Value row(String relation) {
    List<Column> all = columns.stream().filter(column -> column.isOf(relation)).toList();
    Set<SourceColumn> sources = new LinkedHashSet<>();
    all.forEach(column -> sources.addAll(column.value().columns()));
    return all.isEmpty() ? null : Value.of(sources);
  }
}
