package dev.weir.engine.analyzer.parse;

import dev.weir.sql.EditedText;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Rewrites Weir's SQL extensions into SQL that DuckDB can parse: {@code EXPLAIN PIPELINE}, EXPLAIN
 * as an execution mode, {@code AS OF TIMESTAMP '…'} after a table, and {@code default} as a
 * namespace name.
 *
 * @param mode whether to run or explain the query
 * @param query the query for DuckDB's parser, with the EXPLAIN prefix replaced by spaces
 */
public record Dialect(Mode mode, EditedText query) {
  private static final int LOWER_CASE_BIT = 0x20;

  private static final Set<String> AFTER_TABLES =
      Set.of(
          "ANTI",
          "ASOF",
          "CROSS",
          "EXCEPT",
          "FETCH",
          "FOR",
          "FULL",
          "GROUP",
          "HAVING",
          "INNER",
          "INTERSECT",
          "JOIN",
          "LEFT",
          "LIMIT",
          "NATURAL",
          "OFFSET",
          "ON",
          "ORDER",
          "POSITIONAL",
          "QUALIFY",
          "RIGHT",
          "SEMI",
          "TABLESAMPLE",
          "UNION",
          "USING",
          "WHERE",
          "WINDOW");

  /** Whether a query is run or explained, and in which form. */
  public enum Mode {
    RUN,
    EXPLAIN,
    EXPLAIN_ANALYZE,
    EXPLAIN_PIPELINE
  }

  /** Rewrites {@code sql}, which need not be valid. */
  public static Dialect read(String sql) {
    return read(sql, false);
  }

  /**
   * Like {@link #read(String)}, optionally with fallback rewrites.
   *
   * @param rejected whether DuckDB's parser has already rejected the statement. If so, missing
   *     PIVOT value lists are added (see {@link PivotLists}), and the word AT is quoted where it
   *     may be a column name.
   */
  static Dialect read(String sql, boolean rejected) {
    List<Token> head = SqlLexer.tokenize(sql, 0, 2);
    Mode mode = Mode.RUN;
    int queryStart = 0;
    if (!head.isEmpty() && head.getFirst().isWord("EXPLAIN")) {
      Token last = head.getFirst();
      mode = Mode.EXPLAIN;
      if (head.size() > 1 && head.get(1).isWord("ANALYZE")) {
        last = head.get(1);
        mode = Mode.EXPLAIN_ANALYZE;
      } else if (head.size() > 1 && head.get(1).isWord("PIPELINE")) {
        last = head.get(1);
        mode = Mode.EXPLAIN_PIPELINE;
      }
      queryStart = last.end();
    }
    List<EditedText.Edit> edits = new ArrayList<>();
    if (queryStart > 0) {
      edits.add(new EditedText.Edit(0, queryStart, " ".repeat(queryStart)));
    }
    boolean timeTravel = mentions(sql, "of");
    boolean defaultNamespace = mentions(sql, "default");
    boolean catalog = mentions(sql, "weir.") || mentions(sql, "weir\".");
    if (timeTravel || defaultNamespace || catalog || rejected) {
      List<Token> tokens = SqlLexer.tokenize(sql, queryStart, Integer.MAX_VALUE);
      if (timeTravel) {
        addTimeTravel(sql, tokens, edits);
      }
      if (defaultNamespace) {
        DefaultNamespace.quote(tokens, edits);
      }
      if (catalog) {
        CatalogPrefix.remove(tokens, edits);
      }
      if (rejected) {
        PivotLists.add(sql, tokens, edits);
        quoteAt(sql, tokens, edits);
      }
    }
    return new Dialect(mode, EditedText.of(sql, edits));
  }

  /**
   * Returns whether the lowercase {@code word} occurs in the SQL, ignoring case. This cheap check
   * avoids tokenizing most statements.
   */
  public static boolean mentions(String sql, String word) {
    char first = word.charAt(0);
    for (int at = 0; at <= sql.length() - word.length(); at++) {
      if ((sql.charAt(at) | LOWER_CASE_BIT) == first
          && sql.regionMatches(true, at, word, 0, word.length())) {
        return true;
      }
    }
    return false;
  }

  /** Quotes AT as an identifier unless a parenthesis or TIME ZONE follows it. */
  private static void quoteAt(String sql, List<Token> tokens, List<EditedText.Edit> edits) {
    for (int i = 0; i < tokens.size(); i++) {
      boolean word =
          i + 1 < tokens.size()
              && (sql.charAt(tokens.get(i + 1).start()) == '(' || tokens.get(i + 1).isWord("TIME"));
      if (!word && tokens.get(i).isWord("AT")) {
        ReservedWords.quote(tokens.get(i), edits);
      }
    }
  }

  private static void addTimeTravel(String sql, List<Token> tokens, List<EditedText.Edit> edits) {
    for (int i = 0; i + 3 < tokens.size(); i++) {
      Token literal = tokens.get(i + 3);
      if (tokens.get(i).isWord("AS")
          && tokens.get(i + 1).isWord("OF")
          && tokens.get(i + 2).isWord("TIMESTAMP")
          && literal.kind() == Kind.STRING) {
        // Move the table alias: DuckDB expects it before its AT clause, whereas users write it
        // after the AS OF clause.
        int next = i + 4;
        if (next < tokens.size() && tokens.get(next).isWord("AS")) {
          next++;
        }
        String alias = "";
        int end = literal.end();
        if (next < tokens.size() && isAlias(sql, tokens.get(next))) {
          end = tokens.get(next).end();
          alias = "AS " + sql.substring(tokens.get(next).start(), end) + " ";
        }
        edits.add(
            new EditedText.Edit(
                tokens.get(i).start(), literal.start(), alias + "AT (TIMESTAMP => "));
        edits.add(new EditedText.Edit(literal.end(), end, ")"));
      }
    }
  }

  private static boolean isAlias(String sql, Token token) {
    return token.kind() == Kind.QUOTED_NAME
        || (token.kind() == Kind.WORD
            && !AFTER_TABLES.contains(
                sql.substring(token.start(), token.end()).toUpperCase(Locale.ROOT)));
  }
}
