package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.scope.Scope;
import dev.weir.engine.analyzer.scope.Scope.Column;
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

  /** The terms are lazy, because a statement uses few columns of a wide table. */
  Scope<Supplier<Term>> fields = new Scope<>(List.of());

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

  /** Returns the field that a name refers to; null if it refers to something outside the scope. */
  @Nullable Column<Supplier<Term>> find(List<String> path) {
    List<Column<Supplier<Term>>> found =
        path.size() > 2
            ? List.of()
            : fields.find(path.size() == 1 ? "" : path.getFirst(), path.getLast());
    Refusal.unless(found.size() <= 1, "a column name is ambiguous");
    Refusal.unless(
        !found.isEmpty() || !fields.mayResolve(path),
        "a name refers to a whole row or a nested field, or has a namespace");
    return found.isEmpty() ? null : found.getFirst();
  }

  /** Like {@link #find}, for the field's term. */
  @Nullable Term findTerm(List<String> path) {
    Column<Supplier<Term>> field = find(path);
    return field == null ? null : field.value().get();
  }

  /** Gives all fields a label, and the leading fields new names. */
  void rename(String label, List<String> names) {
    Refusal.unless(names.size() <= fields.columns().size(), "a table has too many column aliases");
    fields = fields.rename(label, names);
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
}
