package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** An aggregate of a statement that a rollup can serve. It equals only itself. Immutable. */
public final class RollupMatch {
  private static final int KEYS_MAX = 24;
  private static final int PARTIALS_MAX = 128;

  final SelectAnalysis analysis;

  private final TermTypes types;
  private final KeySet filtered;
  private final List<RollupShape> shapes;

  RollupMatch(SelectAnalysis analysis, TermTypes types) {
    this.analysis = analysis;
    this.types = types;
    this.filtered = new KeySet(types);
    KeySet outcomes = new KeySet(types);
    for (Term condition : analysis.conditions) {
      filtered.addCondition(condition);
      if (isSelection(condition)) {
        outcomes.addCondition(condition);
      } else {
        outcomes.addValue(condition, false);
      }
    }
    RollupShape general = shapeWith(filtered);

    Refusal.unless(
        general.keys().size() <= KEYS_MAX && general.partials().size() <= PARTIALS_MAX,
        "the aggregate has too many keys or measures");
    this.shapes =
        general.keys().containsAll(outcomes.keys().keySet())
            ? List.of(general)
            : List.of(general, shapeWith(outcomes));
  }

  /** Selected values and periods change from one request to the next, unlike most thresholds. */
  private static boolean isSelection(Term condition) {
    return condition.grain() != null
        || condition.type() == null
        || condition.is(Term.Kind.COMPARISON, "=")
        || condition.is(Term.Kind.COMPARISON, "IN");
  }

  private RollupShape shapeWith(KeySet conditions) {
    Set<String> keys = new HashSet<>(analysis.values.keys().keySet());
    keys.addAll(conditions.keys().keySet());
    return analysis.scope.shape(keys, analysis.aggregates.partials);
  }

  /** Returns the shape that serves this aggregate for any constants in its conditions. */
  public RollupShape shape() {
    return shapes.getFirst();
  }

  /**
   * Returns {@link #shape}, and possibly a second shape for when that has too many rows. The second
   * has the outcomes of conditions such as {@code price > 100} as keys, in place of their columns.
   */
  public List<RollupShape> shapes() {
    return shapes;
  }

  /** Returns the keys of {@link #shape} that conditions test. */
  public List<String> filterKeys() {
    return List.copyOf(filtered.keys().keySet());
  }

  /** Describes the keys by the names of their columns and functions; empty if there are none. */
  public String describeKeys() {
    Set<String> names = new LinkedHashSet<>();
    for (KeySet keys : List.of(analysis.values, filtered)) {
      for (Term key : keys.keys().values()) {
        names.add(key.describe());
      }
    }
    return String.join(", ", names);
  }

  /** Returns whether a rollup has the partials, and keys that determine the required keys. */
  public boolean isServedBy(RollupShape stored) {
    if (!stored.hasSameSource(shape()) || !stored.partials().containsAll(shape().partials())) {
      return false;
    } else if (stored.covers(shape()) || stored.covers(shapes.getLast())) {
      return true;
    } else if (analysis.select.grouping() == Query.Grouping.SETS) {
      // Two grouping expressions could be derived as the same expression.
      return false;
    }
    try {
      StoredColumns columns = columnsOf(stored);
      String unused = condition(columns);
      for (Function<StoredColumns, String> writer : analysis.replacements.values()) {
        unused = writer.apply(columns);
      }
      return true;
    } catch (Refusal missingKey) {
      return false;
    }
  }

  StoredColumns columnsOf(RollupShape stored) {
    return new StoredColumns(stored, types);
  }

  /** Returns the condition for the WHERE clause of the SELECT. */
  String writeWhere(StoredColumns stored) {
    return analysis.aggregates.quantiles.isEmpty() ? condition(stored) : "true";
  }

  /** Returns the FROM item that reads the partials. */
  String writeFrom(StoredColumns stored, String relation) {
    String alias = " AS " + RollupShape.PREFIX;
    if (analysis.aggregates.quantiles.isEmpty()) {
      return relation + alias;
    }
    List<String> groups = new ArrayList<>();
    for (Term group : analysis.groups.values()) {
      groups.add(stored.write(group, true));
    }
    String partition = groups.isEmpty() ? "" : "PARTITION BY " + String.join(", ", groups);
    StringBuilder sql = new StringBuilder("(SELECT *");
    for (WeightedQuantile quantile : analysis.aggregates.quantiles) {
      sql.append(", ").append(quantile.windows(stored, partition));
    }
    return sql + " FROM " + relation + " WHERE " + condition(stored) + ")" + alias;
  }

  private String condition(StoredColumns stored) {
    List<String> conjuncts = new ArrayList<>();
    for (Term condition : analysis.conditions) {
      conjuncts.add(stored.write(condition, false));
    }
    return conjuncts.isEmpty() ? "true" : String.join(" AND ", conjuncts);
  }
}
