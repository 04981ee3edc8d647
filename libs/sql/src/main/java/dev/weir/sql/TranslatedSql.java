package dev.weir.sql;

import java.util.function.UnaryOperator;

/**
 * The stored form of a query or expression that was translated from PostgreSQL's dialect: DuckDB's
 * SQL in parentheses, after a comment with the dialect and the user's text. It is valid wherever
 * DuckDB's SQL is, so views, defaults and dynamic tables need no field for either. Stateless.
 */
public final class TranslatedSql {
  private static final String OPENING = "(/* PostgreSQL: ";
  private static final String SEPARATOR = " */\n";

  private TranslatedSql() {}

  /** Returns the stored form. A backslash splits each comment delimiter in the user's text. */
  public static String of(String written, String translated) {
    String escaped = written.replace("\\", "\\\\").replace("*/", "*\\/").replace("/*", "/\\*");
    return OPENING + escaped + SEPARATOR + translated + (translated.contains("--") ? "\n)" : ")");
  }

  /** Returns the user's text of a stored form, for display; any other SQL is returned as it is. */
  public static String written(String sql) {
    int end = sql.startsWith(OPENING) ? sql.indexOf(SEPARATOR, OPENING.length()) : -1;
    if (end < 0 || !isEnclosed(TokenSpan.of(sql))) {
      return sql;
    }
    String text = sql.substring(OPENING.length(), end).replaceAll("\\\\([\\\\/*])", "$1");
    return isFragment(text) ? text : sql;
  }

  /** Returns whether SQL may contain a stored form. */
  public static boolean occursIn(String sql) {
    return sql.contains(OPENING);
  }

  /** Applies an edit to SQL, and also to the user's text if the SQL is a stored form. */
  public static String edit(String sql, UnaryOperator<String> edit) {
    String written = written(sql);
    if (written.equals(sql)) {
      return edit.apply(sql);
    }
    int start = sql.indexOf(SEPARATOR, OPENING.length()) + SEPARATOR.length();
    return of(edit.apply(written), edit.apply(sql.substring(start, sql.length() - 1).strip()));
  }

  /**
   * Returns whether stored text cannot end its statement. Any user can write it, and tools such as
   * pg_dump paste it into a script.
   */
  public static boolean isFragment(String text) {
    try {
      TokenSpan tokens = TokenSpan.of("(" + text + "\n)");
      return isEnclosed(tokens)
          && tokens.stream()
              .noneMatch(token -> token.isSymbolIn(";\\") || token.text().startsWith("`"));
    } catch (SqlSyntaxException unterminated) {
      return false;
    }
  }

  private static boolean isEnclosed(TokenSpan tokens) {
    return tokens.closing(0) == tokens.size() - 1;
  }
}
