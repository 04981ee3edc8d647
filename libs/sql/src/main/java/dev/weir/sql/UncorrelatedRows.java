package dev.weir.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Derives from a policy's subquery a query that does not use the filtered row. While its rows stay
 * the same, so does the subquery's result for every filtered row. Stateless.
 */
public final class UncorrelatedRows {
  /** With USING, {@code *} does not show which side of an outer join has the key. */
  private static final List<String> OUTER_JOINS = List.of("LEFT", "RIGHT", "FULL");

  private UncorrelatedRows() {}

  /** Returns the query in parentheses; empty if the subquery has an unsupported form. */
  public static Optional<String> of(TokenSpan subquery) {
    if (!isCorrelated(subquery)) {
      return Optional.of(subquery.text());
    }
    TokenSpan query = subquery.inside(0);
    int from = query.find(i -> query.is(i, "FROM") && !query.is(i - 1, "DISTINCT"));
    List<TokenSpan> clauses = query.from(from).match("FROM _ WHERE _").orElse(null);
    if (clauses == null
        || query.is(0, "WITH")
        || PolicySubqueries.occurIn(query.slice(0, from).text())
        || clauses.stream().anyMatch(UncorrelatedRows::hasFurtherClause)
        || isCorrelated(clauses.getFirst())
        || clauses.getFirst().containsWord(OUTER_JOINS)) {
      return Optional.empty();
    }
    StringBuilder sql = new StringBuilder("(FROM " + clauses.getFirst().text() + " WHERE true");
    for (TokenSpan condition : conjuncts(clauses.getLast())) {
      if (!isCorrelated(condition)) {
        sql.append(" AND (").append(condition.text()).append(')');
      } else if (PolicySubqueries.occurIn(condition.text())) {
        return Optional.empty();
      }
    }
    return Optional.of(sql + ")");
  }

  private static boolean isCorrelated(TokenSpan tokens) {
    return tokens.stream().anyMatch(token -> token.is(PolicySubqueries.ROW));
  }

  private static boolean hasFurtherClause(TokenSpan tokens) {
    return tokens.topLevel().anyMatch(i -> tokens.get(i).isWordIn(PolicySubqueries.AFTER_FROM));
  }

  private static List<TokenSpan> conjuncts(TokenSpan condition) {
    if (condition.topLevel().anyMatch(i -> condition.is(i, "OR") || condition.is(i, "CASE"))) {
      return List.of(condition);
    }
    List<Integer> separators = new ArrayList<>();
    boolean inBetween = false;
    for (int i : condition.topLevel().toArray()) {
      if (condition.is(i, "AND") && !inBetween) {
        separators.add(i);
      }
      inBetween = condition.is(i, "BETWEEN") || (inBetween && !condition.is(i, "AND"));
    }
    return condition.split(separators::contains);
  }
}
