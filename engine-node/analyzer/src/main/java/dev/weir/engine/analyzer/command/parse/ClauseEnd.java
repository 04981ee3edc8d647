package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.Token;
import java.util.List;
import java.util.function.Predicate;

/**
 * Recognizes the token that ends a clause. Keywords inside CASE … END and names after a dot do not
 * end it. An instance must see the tokens of one clause in order, as it does in {@link
 * SqlSlice#readUntil}.
 */
final class ClauseEnd implements Predicate<Token> {
  /**
   * The reserved words that can follow a FROM clause. A list of tables is copied into a generated
   * query without parentheses, so it must not be able to add clauses to that query.
   */
  private static final List<String> AFTER_TABLES =
      List.of(
          "WHERE",
          "GROUP",
          "HAVING",
          "WINDOW",
          "QUALIFY",
          "ORDER",
          "LIMIT",
          "OFFSET",
          "FETCH",
          "FOR",
          "UNION",
          "EXCEPT",
          "INTERSECT",
          "SELECT",
          "RETURNING");

  private final Predicate<Token> ends;
  private int openCases;
  private boolean afterDot;

  ClauseEnd(Predicate<Token> ends) {
    this.ends = ends;
  }

  /** Returns the end of a list of tables, which {@code ends} may place earlier. */
  static ClauseEnd ofTables(Predicate<Token> ends) {
    return new ClauseEnd(token -> ends.test(token) || token.isWordIn(AFTER_TABLES));
  }

  @Override
  public boolean test(Token token) {
    boolean field = afterDot && token.isName();
    afterDot = token.isSymbol('.');
    if (field) {
      return false;
    }
    if (token.isWord("CASE")) {
      openCases++;
    } else if (token.isWord("END") && openCases > 0) {
      openCases--;
    }
    return openCases == 0 && ends.test(token);
  }
}
