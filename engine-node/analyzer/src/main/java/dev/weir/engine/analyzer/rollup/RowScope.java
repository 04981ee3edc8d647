package dev.weir.engine.analyzer.rollup;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a FROM item, flattened to joined base tables, conditions and named terms. {@link
 * ScopeReader} fills it.
 */
final class RowScope {
  final List<Table> tables = new ArrayList<>();
  final List<Field> fields = new ArrayList<>();

  /** The conjuncts of the WHERE clauses of inlined queries. */
  final List<Term> conditions = new ArrayList<>();

  /** The predicates of the request's filters. */
  final List<Term> filters = new ArrayList<>();

  /** The SQL of conditions that the joins already enforce. */
  final Set<String> enforced = new HashSet<>();

  /** Whether any of {@link #filters} rejects a row of NULLs. */
  boolean rejectsNulls;

  /** Whether a field is not a column of a base table, or repeats such a column. */
  boolean computes;

  /**
   * A base table.
   *
   * @param rows negative if the result is not the union of the results for the table's parts
   */
  record Table(RollupShape.Source source, long rows) {}

  /**
   * A column of the FROM item.
   *
   * @param term lazy, because a statement uses few columns of a wide table
   * @param merged whether USING has merged it into another column
   */
  record Field(String label, String name, Supplier<Term> term, boolean merged) {
    Term value() {
      return term.get();
    }
  }

  /** Returns the field that a name refers to; null if it refers to something outside the scope. */
  @Nullable Field find(List<String> path) {
    Field found = null;
    for (Field field : fields) {
      if (isSame(field.name, path.getLast())
          && (path.size() == 1
              ? !field.merged
              : path.size() == 2 && isSame(field.label, path.getFirst()))) {
        Refusal.unless(found == null, "a column name is ambiguous");
        found = field;
      }
    }
    Refusal.unless(
        found != null || !mayResolve(path),
        "a name refers to a whole row or a nested field, or has a namespace");
    return found;
  }

  /** Returns whether a name could refer to a field, to a part of a field or to a whole row. */
  boolean mayResolve(List<String> path) {
    for (Field field : fields) {
      if (isSame(field.name, path.getFirst())) {
        return true;
      }
      for (int i = 0; i < Math.max(1, path.size() - 1); i++) {
        if (isSame(field.label, path.get(i))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Gives all fields a label, and the leading fields new names. */
  void rename(String label, List<String> names) {
    Refusal.unless(names.size() <= fields.size(), "a table has too many column aliases");
    for (int i = 0; i < fields.size(); i++) {
      Field field = fields.get(i);
      fields.set(
          i, new Field(label, i < names.size() ? names.get(i) : field.name, field.term, false));
    }
  }

  /** Returns a shape over these tables. The largest eligible table is the fact table. */
  RollupShape shape(Set<String> keys, Set<String> partials) {
    List<RollupShape.Source> sources = new ArrayList<>();
    int fact = 0;
    for (int i = 0; i < tables.size(); i++) {
      sources.add(tables.get(i).source);
      fact = tables.get(i).rows > tables.get(fact).rows ? i : fact;
    }
    Refusal.unless(
        tables.get(fact).rows >= 0, "the aggregate reads the result of a window function");
    for (int i = 0; i < sources.size(); i++) {
      Refusal.unless(
          i == fact
              || !sources.get(i).relation().name().equals(sources.get(fact).relation().name()),
          "the fact table is joined with itself");
    }
    return new RollupShape(sources, fact, List.copyOf(keys), List.copyOf(partials));
  }

  static boolean isSame(String first, String second) {
    return first.length() == second.length()
        && (first.equals(second) || fold(first).equals(fold(second)));
  }

  /** DuckDB ignores only the case of ASCII letters. */
  static String fold(String name) {
    char[] characters = name.toCharArray();
    for (int i = 0; i < characters.length; i++) {
      if (characters[i] < 0x80) {
        characters[i] = Character.toLowerCase(characters[i]);
      }
    }
    return new String(characters);
  }
}
