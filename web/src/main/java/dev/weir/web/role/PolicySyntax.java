package dev.weir.web.role;

import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import dev.weir.sql.UserFunctions;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Recognizes text that the engine would not accept as a row filter or mask. Pure functions. */
final class PolicySyntax {
  private PolicySyntax() {}

  /** Returns the unqualified names that mean the current user, unless they are columns. */
  static List<String> userNames(String expression) {
    TokenSpan tokens = TokenSpan.of(expression);
    return IntStream.range(0, tokens.size())
        .filter(i -> !tokens.is(i - 1, "."))
        .mapToObj(tokens::get)
        .filter(Token::isName)
        .map(Token::value)
        .filter(UserFunctions::contains)
        .distinct()
        .toList();
  }

  /** Returns why the text is not a single expression without subqueries, if it is not. */
  static Optional<String> findProblem(String expression) {
    TokenSpan tokens = TokenSpan.of(expression);
    int stray = tokens.find(i -> tokens.get(i).isClosingBracket());
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.startsQuery(i)) {
        return Optional.of("it must not contain a subquery");
      }
      if (i == stray || tokens.is(i, ";") || tokens.get(i).kind() == Token.Kind.PARAMETER) {
        return Optional.of("it must be a single expression without parameters");
      }
    }
    return tokens.isBalanced() ? Optional.empty() : Optional.of("a bracket is not closed");
  }
}
