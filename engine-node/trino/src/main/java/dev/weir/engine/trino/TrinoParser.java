package dev.weir.engine.trino;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import io.trino.grammar.sql.SqlBaseLexer;
import io.trino.grammar.sql.SqlBaseParser;
import io.trino.sql.parser.ParsingException;
import io.trino.sql.parser.RefreshableSqlBaseParserInitializer;
import io.trino.sql.parser.SqlParser;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.ListTokenSource;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;

/**
 * Parses a query with Trino's grammar. It reads the parse tree instead of Trino's AST, because only
 * the tree has the end of each node. Thread-safe.
 */
final class TrinoParser {
  /**
   * ANTLR's prediction caches grow with the variety of statements, so they are dropped this often.
   */
  private static final int PARSES_PER_REFRESH = 1_000;

  private static final Pattern PARAMETER_NUMBER = Pattern.compile("[1-9][0-9]{0,4}");

  private final RefreshableSqlBaseParserInitializer caches =
      new RefreshableSqlBaseParserInitializer();
  private final AtomicLong parses = new AtomicLong();

  /**
   * Parses and checks a query.
   *
   * @throws WeirException SYNTAX_ERROR, STATEMENT_NOT_SUPPORTED or FUNCTION_NOT_ALLOWED
   */
  TrinoStatement parse(String sql) {
    if (parses.incrementAndGet() % PARSES_PER_REFRESH == 0) {
      caches.refresh();
    }
    CodePoints positions = new CodePoints(sql);
    List<Token> tokens = tokenize(sql);
    StringBuilder plain = new StringBuilder(sql);
    List<Token> statement =
        withParameters(withoutSemicolons(tokens, positions, plain), positions, plain);
    try {
      return new TrinoScan(sql, positions).scan(tree(statement), statement);
    } catch (ParseCancellationException e) {
      throw syntaxError(sql, plain.toString(), e);
    } catch (StackOverflowError e) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "the statement is nested too deeply",
          "Split the statement into common table expressions.",
          e);
    }
  }

  private static List<Token> tokenize(String sql) {
    SqlBaseLexer lexer = new SqlBaseLexer(CharStreams.fromString(sql));
    lexer.removeErrorListeners();
    List<Token> tokens = new ArrayList<>();
    for (Token token = lexer.nextToken(); token.getType() != Token.EOF; token = lexer.nextToken()) {
      if (token.getChannel() == Token.DEFAULT_CHANNEL) {
        tokens.add(token);
      }
    }
    return tokens;
  }

  /** Removes the semicolons around the statement from the tokens, and blanks them in the text. */
  private static List<Token> withoutSemicolons(
      List<Token> tokens, CodePoints positions, StringBuilder plain) {
    List<Token> statement = new ArrayList<>();
    boolean ended = false;
    for (Token token : tokens) {
      if (token.getText().equals(";")) {
        plain.setCharAt(positions.start(token), ' ');
        ended = !statement.isEmpty();
      } else if (ended) {
        throw new WeirException(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "the request contains more than one statement",
            "Send one statement at a time.");
      } else {
        statement.add(token);
      }
    }
    return statement;
  }

  /** Turns each {@code $1} into one placeholder token, and into a {@code ?} in the text. */
  private static List<Token> withParameters(
      List<Token> tokens, CodePoints positions, StringBuilder plain) {
    List<Token> merged = new ArrayList<>();
    for (Token token : tokens) {
      Token before = merged.isEmpty() ? null : merged.getLast();
      if (before != null
          && before.getText().equals("$")
          && before.getStopIndex() + 1 == token.getStartIndex()
          && PARAMETER_NUMBER.matcher(token.getText()).matches()) {
        CommonToken parameter = new CommonToken(before);
        parameter.setType(SqlBaseLexer.QUESTION_MARK);
        parameter.setStopIndex(token.getStopIndex());
        parameter.setText("$" + token.getText());
        merged.set(merged.size() - 1, parameter);
        plain.replace(
            positions.start(before),
            positions.end(token),
            "?" + " ".repeat(token.getText().length()));
      } else {
        merged.add(token);
      }
    }
    return merged;
  }

  private SqlBaseParser.StatementContext tree(List<Token> tokens) {
    SqlBaseParser parser = new SqlBaseParser(new CommonTokenStream(new ListTokenSource(tokens)));
    caches.accept(new SqlBaseLexer(CharStreams.fromString("")), parser);
    parser.removeErrorListeners();
    parser.setErrorHandler(new BailErrorStrategy());
    try {
      parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
      return parser.singleStatement().statement();
    } catch (ParseCancellationException needsFullContext) {
      parser.reset();
      parser.getInterpreter().setPredictionMode(PredictionMode.LL);
      return parser.singleStatement().statement();
    }
  }

  /** Parses the text again with Trino's error handler, which names the expected tokens. */
  private WeirException syntaxError(String sql, String plain, ParseCancellationException cause) {
    String message = "the statement is not valid";
    SourcePosition position = null;
    try {
      var unused = new SqlParser(caches).createStatement(plain);
    } catch (ParsingException e) {
      message = e.getErrorMessage();
      position =
          TrinoErrors.position(
              sql, new CodePoints(plain).index(e.getLineNumber(), e.getColumnNumber()));
    }
    return new WeirException(
        ErrorCode.SYNTAX_ERROR, message, TrinoErrors.DIALECT_HINT, position, cause);
  }
}
