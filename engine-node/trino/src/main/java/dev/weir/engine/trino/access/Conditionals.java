package dev.weir.engine.trino.access;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Types;

/** Translates the expressions that select one of several values. */
final class Conditionals {
  private Conditionals() {}

  /**
   * Translates CASE.
   *
   * @param results one per condition, followed by the ELSE value
   */
  static TrinoExpression choose(List<TrinoExpression> conditions, List<TrinoExpression> results) {
    List<TrinoExpression> unified = Coercions.unify(results);
    StringBuilder sql = new StringBuilder("(CASE");
    for (int i = 0; i < conditions.size(); i++) {
      sql.append(" WHEN ").append(predicate(conditions.get(i)));
      sql.append(" THEN ").append(unified.get(i).sql());
    }
    return anyOf(unified, sql + " ELSE " + unified.getLast().sql() + " END)");
  }

  static TrinoExpression coalesce(List<TrinoExpression> values) {
    List<TrinoExpression> unified = Coercions.unify(values);
    // Trino requires two arguments.
    String end = unified.size() == 1 ? ", NULL)" : ")";
    return anyOf(
        unified,
        unified.stream()
            .map(TrinoExpression::sql)
            .collect(Collectors.joining(", ", "coalesce(", end)));
  }

  /** Returns the SQL of an expression that must be a BOOLEAN. */
  static String predicate(TrinoExpression value) {
    return Coercions.coerce(value, Types.BooleanType.get()).sql();
  }

  private static TrinoExpression anyOf(List<TrinoExpression> values, String sql) {
    int digits = values.stream().mapToInt(TrinoExpression::digits).max().orElseThrow();
    return values.getFirst().type() == null
        ? TrinoExpression.NULL
        : new TrinoExpression(sql, values.getFirst().type(), digits, null);
  }
}
