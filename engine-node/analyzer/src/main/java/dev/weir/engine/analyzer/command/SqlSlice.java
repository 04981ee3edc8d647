package dev.weir.engine.analyzer.command;

import dev.weir.contracts.script.StatementSource;
import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.StatementPart;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.IntStream;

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
  /** The keywords that combine two queries. */
  public static final List<String> SET_OPERATORS = List.of("UNION", "EXCEPT", "INTERSECT");

  /** Keywords that a parenthesis can follow in an expression or a VALUES list. */
  private static final List<String> BEFORE_PARENTHESIS =
      List.of(
          "ALL",
          "AND",
          "ANY",
          "ARRAY",
          "BETWEEN",
          "CASE",
          "CAST",
          "COALESCE",
          "ELSE",
          "EXTRACT",
          "IFNULL",
          "ILIKE",
          "IN",
          "INTERVAL",
          "LIKE",
          "NOT",
          "OR",
          "THEN",
          "TRY",
          "TRY_CAST",
          "VALUES",
          "WHEN");

  /** Consumes the rest of the statement. */
  public static SqlSlice readToEnd(TokenCursor reader, String description) {
    SqlSlice slice = readUntil(reader, description, token -> false);
    reader.expectEnd();
    return slice;
  }

  /**
   * Consumes text as {@link TokenCursor#skipUntil} does.
   *
   * @param description describes the expected text, for the error that is raised if there is none
   */
  public static SqlSlice readUntil(TokenCursor reader, String description, Predicate<Token> stop) {
    int start = reader.peek().start();
    List<Parameter> parameters = new ArrayList<>();
    reader.skipUntil(
        // FROM in "a IS DISTINCT FROM b" does not start a clause.
        token -> stop.test(token) && !(token.is("FROM") && reader.previous().is("DISTINCT")),
        token -> {
          if (token.kind() == Token.Kind.PARAMETER) {
            parameters.add(
                new Parameter(token.start() - start, token.length(), number(reader) - 1));
          }
        });
    if (reader.peek().start() == start) {
      throw reader.unexpected(description);
    }
    reader.report(StatementPart.Kind.FRAGMENT, start);
    return new SqlSlice(
        new StatementSource(reader.sql()), start, reader.textFrom(start), List.copyOf(parameters));
  }

  /** Returns the one-based number of the parameter that was just consumed. */
  private static int number(TokenCursor reader) {
    Token token = reader.previous();
    String digits = token.text().substring(1);
    if (digits.length() > 5 || !digits.chars().allMatch(Character::isDigit)) {
      throw reader.error(
          token,
          "a parameter placeholder must be ? or $1, not " + token.text(),
          "Number the parameters: $1, $2.");
    }
    return digits.isEmpty() ? reader.placeholders() : Integer.parseInt(digits);
  }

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

  /** Returns the part that one or more of the {@link #tokens} cover. */
  public SqlSlice subSlice(TokenSpan part) {
    return subSlice(part.getFirst().start(), part.getLast().end());
  }

  /** Replaces a range of the statement by spaces, which preserves the positions of errors. */
  public SqlSlice withBlanks(int start, int end) {
    StringBuilder blanked = new StringBuilder(text);
    for (int i = start - offset; i < end - offset; i++) {
      blanked.setCharAt(i, text.charAt(i) == '\n' ? '\n' : ' ');
    }
    return new SqlSlice(statement, offset, blanked.toString(), parameters);
  }

  /** Tokenizes the text. The tokens' offsets are relative to the slice. */
  public TokenSpan tokens() {
    return TokenSpan.of(text);
  }

  /** Returns the {@linkplain TokenSpan#topLevel top-level} tokens. */
  public List<Token> outerTokens() {
    TokenSpan tokens = tokens();
    return tokens.topLevel().mapToObj(tokens::get).toList();
  }

  /**
   * Returns false only if the text certainly has no macro and no query other than VALUES. It uses
   * no syntax tree, because every small INSERT is tested, and parsing costs far more than
   * tokenizing.
   */
  public boolean mayReadTables() {
    TokenSpan tokens = tokens();
    return tokens.containsWord(SET_OPERATORS)
        || IntStream.range(0, tokens.size())
            .anyMatch(
                i -> (tokens.startsQuery(i) && !tokens.is(i, "VALUES")) || mayCallMacro(tokens, i));
  }

  private static boolean mayCallMacro(TokenSpan tokens, int index) {
    Token name = tokens.get(index);
    return tokens.is(index + 1, "(")
        && name.isName()
        && !name.isWordIn(BEFORE_PARENTHESIS)
        && !tokens.is(index - 2, ":", ":")
        && !tokens.is(index - 1, "AS")
        && FunctionPolicy.standard().isFreeForMacro(name.value().toLowerCase(Locale.ROOT));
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
