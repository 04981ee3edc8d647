package dev.weir.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Derives from a policy's subquery a query that uses neither the filtered row nor the time. While
 * its rows stay the same, so does the subquery's result for any given row and time. Stateless.
 */
public final class UncorrelatedRows {
  /** With USING, {@code *} does not show which side of an outer join has the key. */
  private static final List<String> OUTER_JOINS = List.of("LEFT", "RIGHT", "FULL");

  private UncorrelatedRows() {}

  /** Returns the query in parentheses; empty if the subquery has an unsupported form. */
  public static Optional<String> of(TokenSpan subquery) {
    if (!varies(subquery)) {
      return Optional.of(subquery.text());
    }
    TokenSpan query = subquery.inside(0);
    int from = findFrom(query);
    List<TokenSpan> clauses = query.from(from).match("FROM _ WHERE _").orElse(null);
    if (clauses == null
        || query.is(0, "WITH")
        || PolicySubqueries.occurIn(query.slice(0, from).text())
        || clauses.stream().anyMatch(UncorrelatedRows::hasFurtherClause)
        || varies(clauses.getFirst())
        || clauses.getFirst().containsWord(OUTER_JOINS)) {
      return Optional.empty();
    }
    StringBuilder sql = new StringBuilder("(FROM " + clauses.getFirst().text() + " WHERE true");
    for (TokenSpan condition : conjuncts(clauses.getLast())) {
      if (!varies(condition)) {
        sql.append(" AND (").append(condition.text()).append(')');
      } else if (PolicySubqueries.occurIn(condition.text())) {
        return Optional.empty();
      }
    }
    return Optional.of(sql + ")");
  }

  /** Returns whether additional rows in the derived queries provably cannot hide a filtered row. */
  public static boolean isMonotonic(String filter) {
    return conjuncts(TokenSpan.of(filter)).stream()
        .allMatch(each -> !PolicySubqueries.occurIn(each.text()) || isMembership(each));
  }

  /** Matches {@code column IN (query)} and {@code EXISTS (query)}. */
  private static boolean isMembership(TokenSpan condition) {
    int open = condition.is(0, "EXISTS") ? 1 : 2;
    if ((open == 2 && !condition.is(1, "IN"))
        || !PolicySubqueries.opensQuery(condition, open)
        || condition.after(open) != condition.size()) {
      return false;
    }
    TokenSpan query = condition.inside(open);
    // A call in the select list may be an aggregate, which the derived query omits.
    return !varies(query)
        || query.slice(0, findFrom(query)).stream().noneMatch(token -> token.is("("));
  }

  private static int findFrom(TokenSpan query) {
    return query.find(i -> query.is(i, "FROM") && !query.is(i - 1, "DISTINCT"));
  }

  private static boolean varies(TokenSpan tokens) {
    return VolatileCalls.occurIn(tokens)
        || tokens.stream().anyMatch(token -> token.is(PolicySubqueries.ROW));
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
