package dev.weir.engine.protocol.postgres.wire;

import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import java.util.Locale;

/** Reads the tokens of a statement that the PostgreSQL server handles itself. Not thread-safe. */
public final class Tokens {
  /** Bounds the lists that a parser builds. A COPY of the widest table has half as many. */
  private static final int TOKENS_MAX = 20_000;

  private final String sql;
  private SqlLexer lexer;
  private Token next;
  private int consumed;

  public Tokens(String sql) {
    this.sql = sql;
    this.lexer = new SqlLexer(sql);
    this.next = lexer.next();
  }

  public Token peek() {
    return next;
  }

  public Token next() {
    if (++consumed > TOKENS_MAX) {
      throw unexpected("a statement of at most " + TOKENS_MAX + " tokens");
    }
    Token token = next;
    next = lexer.next();
    return token;
  }

  /** Consumes the parentheses that come next, and returns the text between them. */
  public String parenthesized() {
    int start = next.end();
    for (int depth = 1; !atEnd(); ) {
      next = lexer.next();
      depth += next.isSymbol('(') ? 1 : next.isSymbol(')') ? -1 : 0;
      if (depth == 0) {
        return sql.substring(start, next().start());
      }
    }
    throw unexpected("')'");
  }

  public boolean atEnd() {
    return next.kind() == Token.Kind.END;
  }

  /** Consumes the keywords if all of them are next. */
  public boolean accept(String... words) {
    if (!next.isWord(words[0])) {
      return false;
    }
    SqlLexer ahead = new SqlLexer(sql, next.start());
    for (String word : words) {
      if (!ahead.next().isWord(word)) {
        return false;
      }
    }
    lexer = ahead;
    next = lexer.next();
    return true;
  }

  public boolean accept(char symbol) {
    boolean found = next.isSymbol(symbol);
    if (found) {
      next();
    }
    return found;
  }

  public void expect(char symbol) {
    if (!accept(symbol)) {
      throw unexpected("'" + symbol + "'");
    }
  }

  public void expectEnd() {
    if (!atEnd()) {
      throw unexpected("the end of the statement");
    }
  }

  /** Reads an identifier. As in PostgreSQL, an unquoted one is folded to lower case. */
  public String name() {
    if (!next.isName()) {
      throw unexpected("a name");
    }
    return value();
  }

  /** Reads an identifier, a string or a signed number. */
  public String value() {
    String sign = accept('-') ? "-" : accept('+') ? "+" : "";
    return switch (next.kind()) {
      case WORD -> sign + next().text().toLowerCase(Locale.ROOT);
      case QUOTED_NAME, STRING, NUMBER -> sign + next().value();
      default -> throw unexpected("a value");
    };
  }

  public PgException unexpected(String expected) {
    return new PgException(SqlState.SYNTAX_ERROR, next.unexpected(expected).getMessage(), null);
  }
}
