package dev.weir.web.role;

import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.PolicySubqueries;
import dev.weir.sql.PolicyValues;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.UserFunctions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Recognizes text that the engine would not accept as a row filter or mask. Pure functions. */
final class PolicySyntax {
  private PolicySyntax() {}

  /**
   * Returns the unqualified names outside subqueries that mean the current user, unless they are
   * columns.
   */
  static List<String> userNames(String expression) {
    TokenSpan tokens = TokenSpan.of(expression);
    List<TokenSpan> subqueries = PolicySubqueries.list(expression);
    return IntStream.range(0, tokens.size())
        .filter(i -> !tokens.is(i - 1, "."))
        .mapToObj(tokens::get)
        .filter(Token::isName)
        .filter(token -> subqueries.stream().noneMatch(query -> query.contains(token)))
        .map(Token::value)
        .filter(UserFunctions::contains)
        .distinct()
        .toList();
  }

  /** Returns the tables that the subqueries read when the expression filters this relation. */
  static Set<List<String>> tables(String expression, List<String> relation) {
    return PolicySubqueries.tables(PolicySubqueries.qualify(expression, relation));
  }

  /** Returns why the text is not a single valid expression, if it is not. */
  static Optional<String> findProblem(String expression) {
    TokenSpan tokens = TokenSpan.of(expression);
    if (tokens.topLevel().anyMatch(i -> tokens.is(i, "SELECT")) || tokens.is(0, "FROM")) {
      return Optional.of("a subquery must be in parentheses");
    }
    int stray = tokens.find(i -> tokens.get(i).isClosingBracket());
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.is(i, "AT", "(")) {
        return Optional.of("a subquery must not have an AT clause");
      }
      if (i == stray || tokens.is(i, ";") || tokens.get(i).kind() == Token.Kind.PARAMETER) {
        return Optional.of("it must be a single expression without parameters");
      }
    }
    if (!tokens.isBalanced()) {
      return Optional.of("a bracket is not closed");
    }
    try {
      var unused =
          PolicyValues.attributes(expression).stream().map(UserAttributes::checkName).toList();
      return Optional.empty();
    } catch (SqlSyntaxException | WeirException invalid) {
      return Optional.of(String.valueOf(invalid.getMessage()).replaceFirst("\\.$", ""));
    }
  }
}
