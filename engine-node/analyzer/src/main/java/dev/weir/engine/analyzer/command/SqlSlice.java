package dev.weir.engine.analyzer.command;

import dev.weir.contracts.script.StatementSource;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * A query or expression within a command, which is passed to DuckDB unparsed. The slice holds the
 * text as written; the SQL composed from it may substitute parameters and, in the VALUES list of an
 * INSERT, add casts. Immutable.
 *
 * @param statement the enclosing statement
 * @param offset start of the slice in the statement, in UTF-16 units
 * @param text the text as written, without a trailing semicolon
 * @param parameters the {@code ?} and {@code $1} placeholders in the slice, in order
 */
public record SqlSlice(
    StatementSource statement, int offset, String text, List<Parameter> parameters) {

  /**
   * Returns the part of this SQL text from {@code start} to {@code end} (exclusive), with the
   * parameter placeholders that it contains.
   */
  public SqlSlice subSlice(int start, int end) {
    int found =
        Collections.binarySearch(
            parameters, new Parameter(start, 0, 0), Comparator.comparingInt(Parameter::offset));
    List<Parameter> inside =
        parameters.subList(found < 0 ? -found - 1 : found, parameters.size()).stream()
            .takeWhile(each -> each.offset() < end)
            .map(each -> new Parameter(each.offset() - start, each.length(), each.index()))
            .toList();
    return new SqlSlice(statement, offset + start, text.substring(start, end), inside);
  }

  /**
   * Returns the tokens outside brackets, with each bracketed part reduced to its opening bracket.
   */
  public List<Token> outerTokens() {
    List<Token> outer = new ArrayList<>();
    int depth = 0;
    for (Token token : SqlLexer.tokenize(text)) {
      if (depth == 0) {
        outer.add(token);
      }
      char symbol = token.kind() == Token.Kind.SYMBOL ? text.charAt(token.start()) : ' ';
      depth += "([{".indexOf(symbol) >= 0 ? 1 : ")]}".indexOf(symbol) >= 0 ? -1 : 0;
    }
    return outer;
  }

  /** Returns whether the text is the keyword DEFAULT, possibly in parentheses. */
  public boolean isDefault() {
    SqlLexer lexer = new SqlLexer(text);
    Token token = lexer.next();
    while (token.isSymbol('(')) {
      token = lexer.next();
    }
    if (!token.isWord("DEFAULT")) {
      return false;
    }
    do {
      token = lexer.next();
    } while (token.isSymbol(')'));
    return token.kind() == Token.Kind.END;
  }

  /**
   * A parameter placeholder.
   *
   * @param offset start of the placeholder in the enclosing {@link SqlSlice}'s text
   * @param length length of the placeholder text
   * @param index zero-based index of the parameter value
   */
  public record Parameter(int offset, int length, int index) {}
}
