package dev.weir.engine.analyzer.command.parse;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.script.SqlScript;
import dev.weir.contracts.script.StatementSource;
import dev.weir.engine.analyzer.command.PreparedSyntax;
import dev.weir.sql.SqlSyntaxException;
import dev.weir.sql.Token;
import dev.weir.sql.TokenCursor;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Parses PREPARE, EXECUTE and DEALLOCATE, for the gateway and the PostgreSQL port. Stateless. */
public final class PreparedParser {
  /** Bounds the lists of types and arguments. */
  private static final int TOKENS_MAX = 20_000;

  private PreparedParser() {}

  /**
   * Parses a statement; returns null if it is of another kind.
   *
   * @throws WeirException SYNTAX_ERROR, STATEMENT_NOT_SUPPORTED
   */
  public static @Nullable PreparedSyntax parse(String sql) {
    if (!SqlScript.usesPreparedStatement(sql)) {
      return null;
    }
    try {
      TokenCursor tokens = new TokenCursor(sql).limit(TOKENS_MAX);
      PreparedSyntax statement = read(tokens.next(), tokens);
      tokens.expectEnd();
      return statement;
    } catch (SqlSyntaxException e) {
      throw new StatementSource(sql).syntaxError(e);
    }
  }

  /** Consumes one of the three statements after its first word. */
  public static PreparedSyntax read(Token first, TokenCursor tokens) {
    if (first.isWord("DEALLOCATE")) {
      tokens.accept("PREPARE");
      return new PreparedSyntax.Deallocate(tokens.accept("ALL") ? null : name(tokens));
    }
    return first.isWord("PREPARE") ? prepare(tokens) : execute(tokens);
  }

  private static PreparedSyntax prepare(TokenCursor tokens) {
    if (tokens.peek().isWord("TRANSACTION") && tokens.peek(1).kind() == Token.Kind.STRING) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED, "two-phase commit is not supported", "Send COMMIT.");
    }
    String name = name(tokens);
    List<String> types = list(tokens, "a type");
    tokens.expect("AS");
    return new PreparedSyntax.Prepare(
        name, types, textUntil(tokens, token -> false, "a statement"));
  }

  private static PreparedSyntax execute(TokenCursor tokens) {
    String name = name(tokens);
    List<String> arguments = list(tokens, "a value");
    if (arguments.stream().anyMatch(each -> TokenSpan.of(each).containsWord(List.of("SELECT")))) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "cannot use a subquery as a parameter of EXECUTE",
          "Put the subquery into the prepared statement.");
    }
    return new PreparedSyntax.Execute(name, arguments);
  }

  /** The empty name belongs to the unnamed statement of PostgreSQL's protocol. */
  private static String name(TokenCursor tokens) {
    String unused = tokens.name("the name of a prepared statement");
    return tokens.previous().folded();
  }

  /** Consumes an optional list in parentheses, and returns the text of each element. */
  private static List<String> list(TokenCursor tokens, String description) {
    List<String> elements = new ArrayList<>();
    if (tokens.accept('(')) {
      do {
        elements.add(textUntil(tokens, token -> token.isSymbolIn(",)"), description));
      } while (tokens.accept(','));
      tokens.expect(')');
    }
    return elements;
  }

  private static String textUntil(TokenCursor tokens, Predicate<Token> stop, String description) {
    int start = tokens.peek().start();
    tokens.skipUntil(stop, token -> {});
    if (tokens.peek().start() == start) {
      throw tokens.unexpected(description);
    }
    return tokens.textFrom(start);
  }
}
