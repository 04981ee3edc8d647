package dev.weir.sql;

import dev.weir.sql.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Splits SQL text into tokens, with DuckDB's rules for strings, quoted identifiers, comments and
 * whitespace. It accepts any input: see {@link Kind#UNTERMINATED} and {@link Token#validate}.
 *
 * <p>Tokens are read on demand, so classifying a statement by its first word does not scan the
 * rest. The web UI has a port of this class; {@code lexer-vectors.json} tests both. Not
 * thread-safe.
 */
public final class SqlLexer {
  private final String sql;
  private int position;

  /** A lexer at the start of {@code sql}. */
  public SqlLexer(String sql) {
    this(sql, 0);
  }

  /** A lexer at {@code offset}, which must not be inside a token. */
  public SqlLexer(String sql, int offset) {
    this.sql = sql;
    this.position = offset;
  }

  /** Returns the tokens on demand, excluding comments and the {@link Kind#END} token. */
  public static Stream<Token> stream(String sql) {
    SqlLexer lexer = new SqlLexer(sql);
    return Stream.iterate(lexer.next(), token -> token.kind() != Kind.END, token -> lexer.next());
  }

  /**
   * Returns all tokens including comments, but excluding the {@link Kind#END} token. Only
   * whitespace lies between the returned tokens.
   */
  public static List<Token> tokenizeWithComments(String sql) {
    SqlLexer lexer = new SqlLexer(sql);
    List<Token> tokens = new ArrayList<>();
    for (Token token = lexer.read(); token.kind() != Kind.END; token = lexer.read()) {
      tokens.add(token);
    }
    return tokens;
  }

  /**
   * Returns the next token that is not a comment. At the end of the input, every call returns an
   * {@link Kind#END} token.
   */
  public Token next() {
    Token token = read();
    while (token.kind() == Kind.COMMENT) {
      token = read();
    }
    return token;
  }

  private Token read() {
    while (isWhitespace(peek(0))) {
      position++;
    }
    int start = position;
    Kind kind = position < sql.length() ? scan() : Kind.END;
    return new Token(kind, sql, start, position);
  }

  private Kind scan() {
    char first = peek(0);
    if (first == '\'') {
      return quoted(Kind.STRING, false);
    }
    if (first == '"' || first == '`') {
      return quoted(Kind.QUOTED_NAME, false);
    }
    if ((first == 'e' || first == 'E') && peek(1) == '\'') {
      position++;
      return quoted(Kind.STRING, true);
    }
    if (first == '-' && peek(1) == '-') {
      return lineComment();
    }
    if (first == '/' && peek(1) == '*') {
      return blockComment();
    }
    if (first == '$' && !isDigit(peek(1))) {
      return dollarQuoteOrParameter();
    }
    if (first == '$' || first == '?') {
      do {
        position++;
      } while (isDigit(peek(0)));
      return Kind.PARAMETER;
    }
    if (isDigit(first) || (first == '.' && isDigit(peek(1)))) {
      return number();
    }
    if (isWordStart(first)) {
      do {
        position++;
      } while (isTagPart(peek(0)) || peek(0) == '$');
      return Kind.WORD;
    }
    position++;
    return Kind.SYMBOL;
  }

  private Kind quoted(Kind kind, boolean backslashEscapes) {
    char quote = sql.charAt(position++);
    while (position < sql.length()) {
      char c = sql.charAt(position++);
      if ((backslashEscapes && c == '\\') || (c == quote && peek(0) == quote)) {
        position++;
      } else if (c == quote) {
        return kind;
      }
    }
    return unterminated();
  }

  private Kind lineComment() {
    while (position < sql.length() && peek(0) != '\n' && peek(0) != '\r') {
      position++;
    }
    return Kind.COMMENT;
  }

  private Kind blockComment() {
    int depth = 0;
    while (position < sql.length()) {
      if (sql.startsWith("/*", position)) {
        position += 2;
        depth++;
      } else if (sql.startsWith("*/", position)) {
        position += 2;
        if (--depth == 0) {
          return Kind.COMMENT;
        }
      } else {
        position++;
      }
    }
    return unterminated();
  }

  private Kind dollarQuoteOrParameter() {
    int start = position;
    do {
      position++;
    } while (isTagPart(peek(0)));
    if (peek(0) != '$') {
      return Kind.PARAMETER;
    }
    String delimiter = sql.substring(start, position + 1);
    int close = sql.indexOf(delimiter, position + 1);
    if (close < 0) {
      return unterminated();
    }
    position = close + delimiter.length();
    return Kind.STRING;
  }

  /**
   * Scans a number. It ends at the first letter that is not part of an exponent, so {@code 1from}
   * is two tokens.
   */
  private Kind number() {
    skipDigits();
    while (peek(0) == '.') {
      position++;
      skipDigits();
    }
    int marker = peek(1) == '+' || peek(1) == '-' ? 2 : 1;
    if ((peek(0) == 'e' || peek(0) == 'E') && isDigit(peek(marker))) {
      position += marker;
      skipDigits();
    }
    return Kind.NUMBER;
  }

  /** Skips digits, and single underscores between them. */
  private void skipDigits() {
    while (isDigit(peek(0))) {
      position += peek(1) == '_' && isDigit(peek(2)) ? 2 : 1;
    }
  }

  private Kind unterminated() {
    position = sql.length();
    return Kind.UNTERMINATED;
  }

  private char peek(int ahead) {
    return position + ahead < sql.length() ? sql.charAt(position + ahead) : '\0';
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  /**
   * Returns whether a character can start an unquoted identifier. DuckDB allows every non-ASCII
   * character except those that it treats as whitespace.
   */
  private static boolean isWordStart(char c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || c == '_'
        || (c >= 0x80 && !isWhitespace(c));
  }

  private static boolean isTagPart(char c) {
    return isWordStart(c) || isDigit(c);
  }

  private static boolean isWhitespace(char c) {
    return switch (c) {
      case ' ', '\t', '\n', 0x0b, '\f', '\r', 0xa0, 0x202f, 0x205f, 0x2060, 0x3000, 0xfeff -> true;
      default -> c >= 0x2000 && c <= 0x200b;
    };
  }
}
