package dev.weir.engine.analyzer.parse;

import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * DuckDB's reserved words, which must be quoted when used as column names. A test checks the list
 * against DuckDB's.
 */
final class ReservedWords {
  /** Maximum number of reserved words to report for one statement. */
  private static final int NAMES_MAX = 5;

  /**
   * Maximum statement length for a reserved-word hint. Computing the hint parses the statement
   * repeatedly, which is too slow for longer statements.
   */
  private static final int LENGTH_MAX = 100_000;

  private static final Set<String> WORDS =
      Set.of(
          """
          ALL ANALYSE ANALYZE AND ANTI ANY ARRAY AS ASC ASOF ASYMMETRIC AT AUTHORIZATION BINARY BOTH BY CASE CAST
          CHECK COLLATE COLLATION COLUMN CONCURRENTLY CONSTRAINT CREATE CROSS DEFAULT DEFERRABLE DESC DESCRIBE
          DISTINCT DO ELSE END EXCEPT FALSE FETCH FOR FOREIGN FREEZE FROM FULL GLOB GROUP HAVING ILIKE IN INITIALLY
          INNER INTERSECT INTO IS ISNULL JOIN LAMBDA LATERAL LEADING LEFT LIKE LIMIT NATURAL NOT NOTNULL NULL OFFSET
          ON ONLY OR ORDER OUTER OVERLAPS PIVOT PIVOT_LONGER PIVOT_WIDER PLACING POSITIONAL PRIMARY QUALIFY
          REFERENCES RETURNING RIGHT SELECT SEMI SHOW SIMILAR SOME SUMMARIZE SYMMETRIC TABLE TABLESAMPLE THEN TO
          TRAILING TRUE UNION UNIQUE UNPACK UNPIVOT USING VARIADIC VERBOSE WHEN WHERE WINDOW WITH
          """
              .split("\\s+"));

  private ReservedWords() {}

  static boolean contains(String word) {
    return WORDS.contains(word.toUpperCase(Locale.ROOT));
  }

  /** Returns the index of the first syntax error in a statement, or -1 if there is none. */
  @FunctionalInterface
  interface ErrorLocator {
    int first(String sql);
  }

  /**
   * Returns a hint if quoting reserved words near a syntax error removes the error or moves it
   * later; otherwise null.
   *
   * @param error index of the syntax error
   */
  static @Nullable String hint(String sql, int error, ErrorLocator errors) {
    if (sql.length() > LENGTH_MAX) {
      return null;
    }
    List<EditedText.Edit> quotes = new ArrayList<>();
    List<String> names = new ArrayList<>();
    int errorAt = error;
    while (errorAt >= 0 && names.size() < NAMES_MAX) {
      Token word = null;
      for (Token candidate : around(sql, errorAt)) {
        List<EditedText.Edit> more = new ArrayList<>(quotes);
        quote(candidate, more);
        EditedText quoted = EditedText.of(sql, more);
        int next = errors.first(quoted.text());
        int position = next < 0 ? -1 : quoted.toOriginal(next);
        if (position < 0 || position > Math.max(errorAt, candidate.end())) {
          word = candidate;
          quotes = more;
          errorAt = position;
          break;
        }
      }
      if (word == null) {
        break;
      }
      names.add(word.text());
    }
    return names.isEmpty()
        ? null
        : "Enclose names that are reserved words in double quotes: \""
            + String.join("\", \"", names)
            + "\".";
  }

  /**
   * Returns the reserved words at and just before a position. Excludes the statement's last token,
   * where an error only means that the statement is incomplete.
   */
  private static List<Token> around(String sql, int position) {
    TokenSpan tokens = TokenSpan.of(sql);
    int at = tokens.size() - 1;
    while (at > 0 && tokens.get(at).start() > position) {
      at--;
    }
    List<Token> words = new ArrayList<>();
    for (int i = Math.min(at, tokens.size() - 2); i >= Math.max(0, at - 1); i--) {
      Token token = tokens.get(i);
      if (token.kind() == Kind.WORD && contains(token.text())) {
        words.add(token);
      }
    }
    return words;
  }

  /** Adds the edits that enclose a name in double quotes. */
  static void quote(Token name, List<EditedText.Edit> edits) {
    edits.add(new EditedText.Edit(name.start(), name.start(), "\""));
    edits.add(new EditedText.Edit(name.end(), name.end(), "\""));
  }
}
