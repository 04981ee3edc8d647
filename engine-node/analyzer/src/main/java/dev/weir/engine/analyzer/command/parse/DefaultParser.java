package dev.weir.engine.analyzer.command.parse;

import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import java.util.List;

/** Finds the end of the expression of a DEFAULT clause. Single-use. */
final class DefaultParser {
  /** Keywords that start the next option of a column definition. */
  private static final List<String> OPTIONS =
      List.of("NOT", "NULL", "COMMENT", "PRIMARY", "CONSTRAINT", "DEFAULT");

  /** Keywords that an operand must follow. */
  private static final List<String> OPERATORS = List.of("IS", "NOT", "AND", "OR", "FROM");

  private boolean expectsOperand = true;
  private int openCases;

  private DefaultParser() {}

  /** Consumes the expression and returns its text. */
  static String read(TokenCursor reader) {
    return SqlSlice.readUntil(reader, "a default value", new DefaultParser()::ends).text();
  }

  /** Called once for each token outside brackets, in order. */
  private boolean ends(Token token) {
    boolean option =
        OPTIONS.stream().anyMatch(token::isWord)
            || ConstraintParser.isColumnOption(token)
            || CreateParser.isUnsupportedOption(token);
    if (token.isSymbol(',')
        || token.isSymbol(')')
        || (option && !expectsOperand && openCases == 0)) {
      return true;
    }
    openCases += token.isWord("CASE") ? 1 : token.isWord("END") ? -1 : 0;
    expectsOperand =
        (token.kind() == Token.Kind.SYMBOL && !token.isOpeningBracket())
            || OPERATORS.stream().anyMatch(token::isWord);
    return false;
  }
}
