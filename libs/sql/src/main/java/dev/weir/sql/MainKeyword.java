package dev.weir.sql;

/**
 * Finds the keyword that determines the kind of a statement. It is not always the first word:
 * {@code WITH old AS (…) DELETE …} is a DELETE. Stateless.
 */
public final class MainKeyword {
  private MainKeyword() {}

  /**
   * Returns the first token after any leading semicolons, parentheses and WITH clause. The SQL need
   * not be valid; the result is the END token if nothing follows. For {@code SELECT … INTO table},
   * which creates a table, it is the INTO.
   */
  public static Token of(String sql) {
    TokenCursor tokens = new TokenCursor(sql, 0, false);
    while (tokens.peek().isSymbolIn("(;") || tokens.peek().isWord("WITH")) {
      if (tokens.next().isWord("WITH")) {
        skipDefinitions(tokens);
      }
    }
    Token first = tokens.peek();
    return first.isWord("SELECT") && skipToInto(tokens) ? tokens.peek() : first;
  }

  /** Skips a select list, and returns whether INTO ends it. */
  private static boolean skipToInto(TokenCursor tokens) {
    int outer = tokens.depth();
    while (!tokens.atEnd() && tokens.depth() >= outer) {
      Token before = tokens.next();
      // After AS or a dot, a keyword is a name.
      if (tokens.depth() == outer && !before.isWord("AS") && !before.isSymbol('.')) {
        Token token = tokens.peek();
        if (token.isWord("INTO")) {
          return true;
        }
        if (token.isWord("UNION") || (token.isWord("FROM") && !before.isWord("DISTINCT"))) {
          return false;
        }
      }
    }
    return false;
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
