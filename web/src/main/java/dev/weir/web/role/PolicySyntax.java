package dev.weir.web.role;

import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.UserFunctions;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Recognizes text that the engine would not accept as a row filter or mask. Pure functions. */
final class PolicySyntax {
  private static final List<String> QUERY_KEYWORDS =
      List.of(
          "SELECT",
          "FROM",
          "WITH",
          "VALUES",
          "TABLE",
          "PIVOT",
          "UNPIVOT",
          "DESCRIBE",
          "SHOW",
          "SUMMARIZE");

  private PolicySyntax() {}

  /** Returns the unqualified names that mean the current user, unless they are columns. */
  static List<String> userNames(String expression) {
    List<Token> tokens = SqlLexer.tokenize(expression);
    return IntStream.range(0, tokens.size())
        .filter(i -> i == 0 || !tokens.get(i - 1).isSymbol('.'))
        .mapToObj(tokens::get)
        .filter(Token::isName)
        .map(Token::value)
        .filter(UserFunctions::contains)
        .distinct()
        .toList();
  }

  /** Returns why the text is not a single expression without subqueries, if it is not. */
  static Optional<String> findProblem(String expression) {
    SqlLexer lexer = new SqlLexer(expression);
    int depth = 0;
    boolean mayStartQuery = true;
    for (Token token = lexer.next(); token.kind() != Token.Kind.END; token = lexer.next()) {
      if (mayStartQuery && QUERY_KEYWORDS.stream().anyMatch(token::isWord)) {
        return Optional.of("it must not contain a subquery");
      }
      mayStartQuery = token.isSymbol('(');
      depth += (mayStartQuery ? 1 : 0) - (token.isSymbol(')') ? 1 : 0);
      if (depth < 0 || token.isSymbol(';') || token.kind() == Token.Kind.PARAMETER) {
        return Optional.of("it must be a single expression without parameters");
      }
    }
    return depth == 0 ? Optional.empty() : Optional.of("a parenthesis is not closed");
  }
}
