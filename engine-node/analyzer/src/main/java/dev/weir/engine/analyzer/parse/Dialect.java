package dev.weir.engine.analyzer.parse;

import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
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
  public static Dialect read(String sql, boolean rejected) {
    ExplainPrefix explain = ExplainPrefix.of(sql);
    Mode mode = explain.mode();
    int queryStart = explain.end();
    List<EditedText.Edit> edits = new ArrayList<>();
    if (queryStart > 0) {
      edits.add(new EditedText.Edit(0, queryStart, " ".repeat(queryStart)));
    }
    boolean timeTravel = mentions(sql, "of");
    boolean defaultNamespace = mentions(sql, "default");
    boolean catalog = mentions(sql, "weir.") || mentions(sql, "weir\".");
    if (timeTravel || defaultNamespace || catalog || rejected) {
      TokenSpan tokens = TokenSpan.of(sql, queryStart, Integer.MAX_VALUE);
      if (timeTravel) {
        addTimeTravel(tokens, edits);
      }
      if (defaultNamespace) {
        DefaultNamespace.quote(tokens, edits);
      }
      if (catalog) {
        CatalogPrefix.remove(tokens, edits);
      }
      if (rejected) {
        PivotLists.add(tokens, edits);
        quoteAt(tokens, edits);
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
  private static void quoteAt(TokenSpan tokens, List<EditedText.Edit> edits) {
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.is(i, "AT") && !tokens.is(i + 1, "(") && !tokens.is(i + 1, "TIME")) {
        ReservedWords.quote(tokens.get(i), edits);
      }
    }
  }

  private static void addTimeTravel(TokenSpan tokens, List<EditedText.Edit> edits) {
    for (int i = 0; i + 3 < tokens.size(); i++) {
      Token literal = tokens.get(i + 3);
      if (tokens.is(i, "AS", "OF", "TIMESTAMP") && literal.kind() == Kind.STRING) {
        // Move the table alias: DuckDB expects it before its AT clause, whereas users write it
        // after the AS OF clause.
        Token next = tokens.at(tokens.is(i + 4, "AS") ? i + 5 : i + 4);
        String alias = "";
        int end = literal.end();
        if (next.isName() && !next.isWordIn(AFTER_TABLES)) {
          end = next.end();
          alias = "AS " + next.text() + " ";
        }
        edits.add(
            new EditedText.Edit(
                tokens.get(i).start(), literal.start(), alias + "AT (TIMESTAMP => "));
        edits.add(new EditedText.Edit(literal.end(), end, ")"));
      }
    }
  }
}
