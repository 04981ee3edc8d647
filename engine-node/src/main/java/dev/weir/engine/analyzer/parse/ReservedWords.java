package dev.weir.engine.analyzer.parse;

import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Words of the SQL engine that are no names of columns without quotes. A test holds the list
 * against the engine's.
 */
final class ReservedWords {
  /** Names in one statement that are looked for. */
  private static final int NAMES_MAX = 5;

  /** Chars of a statement that is read again and again for the sake of advice. */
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

  /** Where the engine stops to understand a text; -1: nowhere. */
  @FunctionalInterface
  interface Errors {
    int first(String sql);
  }

  /**
   * Advice for a syntax error that goes away, or comes later, when words are quoted that stand
   * where it is; null when none does.
   *
   * @param error where it is
   */
  static @Nullable String hint(String sql, int error, Errors errors) {
    if (sql.length() > LENGTH_MAX) {
      return null;
    }
    List<EditedText.Edit> quotes = new ArrayList<>();
    List<String> names = new ArrayList<>();
    int known = error;
    while (known >= 0 && names.size() < NAMES_MAX) {
      Token word = null;
      for (Token candidate : around(sql, known)) {
        List<EditedText.Edit> more = new ArrayList<>(quotes);
        quote(candidate, more);
        EditedText quoted = EditedText.of(sql, more);
        int next = errors.first(quoted.text());
        int place = next < 0 ? -1 : quoted.toOriginal(next);
        if (place < 0 || place > Math.max(known, candidate.end())) {
          word = candidate;
          quotes = more;
          known = place;
          break;
        }
      }
      if (word == null) {
        break;
      }
      names.add(sql.substring(word.start(), word.end()));
    }
    return names.isEmpty()
        ? null
        : "Names that are words of SQL are written in double quotes: \""
            + String.join("\", \"", names)
            + "\".";
  }

  /**
   * The reserved words at a place and in front of it. The last word of a statement is none: there
   * it only ends too early.
   */
  private static List<Token> around(String sql, int place) {
    List<Token> tokens = SqlLexer.tokenize(sql);
    int at = tokens.size() - 1;
    while (at > 0 && tokens.get(at).start() > place) {
      at--;
    }
    List<Token> words = new ArrayList<>();
    for (int i = Math.min(at, tokens.size() - 2); i >= Math.max(0, at - 1); i--) {
      Token token = tokens.get(i);
      if (token.kind() == Kind.WORD && contains(sql.substring(token.start(), token.end()))) {
        words.add(token);
      }
    }
    return words;
  }

  /** Puts a name into quotes. */
  static void quote(Token name, List<EditedText.Edit> edits) {
    edits.add(new EditedText.Edit(name.start(), name.start(), "\""));
    edits.add(new EditedText.Edit(name.end(), name.end(), "\""));
  }
}
