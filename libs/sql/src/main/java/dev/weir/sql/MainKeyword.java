package dev.weir.sql;

/**
 * Finds the keyword that determines the kind of a statement. It is not always the first word:
 * {@code WITH old AS (…) DELETE …} is a DELETE. Stateless.
 */
public final class MainKeyword {
  private MainKeyword() {}

  /**
   * Returns the first token after any leading semicolons, parentheses and WITH clause. The SQL need
   * not be valid; the result is the END token if nothing follows.
   */
  public static Token of(String sql) {
    SqlLexer lexer = new SqlLexer(sql);
    Token token = lexer.next();
    while (token.isSymbol('(') || token.isSymbol(';') || token.isWord("WITH")) {
      token = token.isWord("WITH") ? skipDefinitions(lexer) : lexer.next();
    }
    return token;
  }

  /** Skips {@code name [(columns)] [USING KEY (columns)] AS (query), …}. */
  private static Token skipDefinitions(SqlLexer lexer) {
    int depth = 0;
    boolean closed = false;
    Token token = lexer.next();
    while (token.kind() != Token.Kind.END) {
      if (closed && !token.isSymbol(',') && !token.isWord("AS") && !token.isWord("USING")) {
        break;
      }
      depth += token.isSymbol('(') ? 1 : token.isSymbol(')') ? -1 : 0;
      closed = depth == 0 && token.isSymbol(')');
      token = lexer.next();
    }
    return token;
  }
}
