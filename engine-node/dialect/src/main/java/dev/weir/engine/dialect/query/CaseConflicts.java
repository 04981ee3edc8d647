package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The columns of subqueries whose names differ only in case, such as {@code "a"} and {@code "A"}.
 * DuckDB would take them for one column, so all but one spelling get a suffix.
 */
final class CaseConflicts {
  private final Map<String, String> renamed = new HashMap<>();

  private CaseConflicts() {}

  static CaseConflicts find(Query root) {
    CaseConflicts conflicts = new CaseConflicts();
    Map<String, Set<String>> referenced = new HashMap<>();
    root.findAll(Expr.Column.class).forEach(column -> add(referenced, column.path().getLast()));
    List<Query.Select> results = SelectRules.operands(root);
    for (Query.Select select : root.findAll(Query.Select.class)) {
      if (SelectRules.outermost(select) != root) {
        conflicts.read(select, referenced);
      }
    }
    root.findAll(Node.class).forEach(conflicts::requireNoNameList);
    if (!conflicts.isEmpty() && !results.isEmpty() && hasStar(results.getFirst())) {
      throw Translation.unsupported(
          "* over columns whose names differ only in case",
          "List the columns, or rename one of them.");
    }
    return conflicts;
  }

  static boolean hasStar(Query.Select select) {
    return select.items().stream().anyMatch(Expr.Star.class::isInstance);
  }

  boolean isEmpty() {
    return renamed.isEmpty();
  }

  String rename(String name) {
    return renamed.getOrDefault(name, name);
  }

  /** A column of a table cannot be renamed, so its spelling comes first. */
  private void read(Query.Select select, Map<String, Set<String>> referenced) {
    Map<String, Set<String>> spellings = new HashMap<>();
    List<String> aliases = new ArrayList<>();
    for (Expr item : select.items()) {
      if (!item.alias().isEmpty()) {
        aliases.add(item.alias());
      } else if (item instanceof Expr.Column column) {
        add(spellings, column.path().getLast());
      }
    }
    boolean star = hasStar(select);
    for (String alias : aliases) {
      if (star) {
        referenced.getOrDefault(fold(alias), Set.of()).stream()
            .filter(other -> !other.equals(alias))
            .findFirst()
            .ifPresent(other -> add(spellings, other));
      }
      if (!add(spellings, alias).iterator().next().equals(alias)) {
        renamed.putIfAbsent(alias, alias + "~" + (renamed.size() + 1));
      }
    }
  }

  private void requireNoNameList(Node node) {
    List<String> names =
        switch (node) {
          case FromItem.Join join -> join.using();
          case FromItem item -> item.columnAliases();
          case Query.Cte cte -> cte.columnAliases();
          default -> List.of();
        };
    Set<String> folded = new HashSet<>();
    for (String name : new HashSet<>(names)) {
      if (!folded.add(fold(name)) || renamed.containsKey(name)) {
        throw Translation.unsupported(
            "a list of columns with \"" + name + "\", whose name differs only in case from another",
            "Rename one of the columns.");
      }
    }
  }

  private static Set<String> add(Map<String, Set<String>> spellings, String name) {
    Set<String> variants = spellings.computeIfAbsent(fold(name), _ -> new LinkedHashSet<>());
    variants.add(name);
    return variants;
  }

  static String fold(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
