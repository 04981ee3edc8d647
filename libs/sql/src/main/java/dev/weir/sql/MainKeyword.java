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
    TokenCursor tokens = new TokenCursor(sql, 0, false);
    while (tokens.peek().isSymbolIn("(;") || tokens.peek().isWord("WITH")) {
      if (tokens.next().isWord("WITH")) {
        skipDefinitions(tokens);
      }
    }
    return tokens.peek();
  }

  /** Skips {@code name [(columns)] [USING KEY (columns)] AS (query), …}. */
  private static void skipDefinitions(TokenCursor tokens) {
    int outer = tokens.depth();
    while (tokens.hasNext()) {
      boolean closed = tokens.next().isSymbol(')') && tokens.depth() == outer;
      if (closed && !tokens.accept(',') && !tokens.accept("AS") && !tokens.accept("USING")) {
        return;
      }
    }
  }
}
