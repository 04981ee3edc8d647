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
 * What names mean at one place of a query.
 *
 * @param columns of FROM
 * @param aliases of what was selected before, by name in lower case; grows
 * @param common columns of common table expressions, by name in lower case
 * @param outer around this one; null for the whole statement
 */
record Scope(
    List<Column> columns,
    Map<String, Value> aliases,
    Map<String, List<Column>> common,
    @Nullable Scope outer) {
  static final Scope NOTHING = new Scope(List.of(), Map.of(), Map.of(), null);

  /** Names without parentheses that the engine takes for functions when no column is called so. */
  private static final Set<String> FUNCTIONS =
      Set.of("current_date", "current_time", "current_timestamp", "localtime", "localtimestamp");

  /** Behind a FROM. */
  Scope with(List<Column> from) {
    return new Scope(from, new HashMap<>(), common, this);
  }

  /** Behind a WITH. */
  Scope withCommon(Map<String, List<Column>> known) {
    return new Scope(columns, aliases, known, outer);
  }

  /**
   * What {@code column}, {@code table.column}, {@code column.field} and so on mean.
   *
   * @throws UncertainException when that is not known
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
    // With the namespace, and with the catalog, in front of the table.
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

  /** A table's name alone is its whole row. */
  private @Nullable Value row(String relation) {
    List<Column> all = columns.stream().filter(column -> column.isOf(relation)).toList();
    Set<SourceColumn> sources = new LinkedHashSet<>();
    all.forEach(column -> sources.addAll(column.value().columns()));
    return all.isEmpty() ? null : Value.of(sources);
  }
}
