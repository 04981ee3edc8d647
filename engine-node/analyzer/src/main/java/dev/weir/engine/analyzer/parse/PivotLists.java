package dev.weir.engine.analyzer.parse;

import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Adds a placeholder value list to each {@code PIVOT … ON} column that lacks one. DuckDB's parser
 * would otherwise expand the PIVOT into several statements and return no syntax tree. The
 * placeholder is replaced once the values are known.
 */
public final class PivotLists {
  /**
   * The placeholder for one column's values. It uses a control character that does not occur in
   * statements by accident.
   */
  public static final String UNKNOWN = " IN ('\u0002')";

  /** Keywords after which PIVOT begins a query. */
  private static final Set<String> PRECEDING_KEYWORDS =
      Set.of("ALL", "EXCEPT", "INTERSECT", "NAME", "UNION");

  private static final Set<String> FOLLOWING_KEYWORDS =
      Set.of("EXCEPT", "GROUP", "INTERSECT", "LIMIT", "OFFSET", "ORDER", "UNION", "USING");

  private PivotLists() {}

  static void add(String sql, List<Token> tokens, List<EditedText.Edit> edits) {
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.get(i).isWord("PIVOT") && beginsQuery(sql, tokens, i)) {
        addTo(sql, tokens, i + 1, edits);
      }
    }
  }

  private static boolean beginsQuery(String sql, List<Token> tokens, int at) {
    if (at == 0) {
      return true;
    }
    Token before = tokens.get(at - 1);
    return symbol(sql, before) == '('
        || symbol(sql, before) == ')'
        || PRECEDING_KEYWORDS.contains(word(sql, before));
  }

  /**
   * Adds the placeholders for {@code source ON column, column USING …}, where the source may itself
   * be a join with ON.
   */
  private static void addTo(String sql, List<Token> tokens, int from, List<EditedText.Edit> edits) {
    int on = -1;
    int depth = 0;
    int end = from;
    for (; end < tokens.size(); end++) {
      char symbol = symbol(sql, tokens.get(end));
      depth += symbol == '(' ? 1 : symbol == ')' ? -1 : 0;
      String word = depth == 0 ? word(sql, tokens.get(end)) : "";
      if (word.equals("ON")) {
        on = end;
      }
      if (depth < 0 || symbol == ';' || (on >= 0 && FOLLOWING_KEYWORDS.contains(word))) {
        break;
      }
    }
    if (on < 0) {
      return;
    }
    depth = 0;
    int first = on + 1;
    boolean listed = false;
    for (int i = first; i <= end; i++) {
      char symbol = i == end ? ',' : symbol(sql, tokens.get(i));
      depth += symbol == '(' ? 1 : symbol == ')' ? -1 : 0;
      listed |= depth == 0 && i < end && word(sql, tokens.get(i)).equals("IN");
      if (depth == 0 && symbol == ',') {
        if (!listed && i > first) {
          int start = tokens.get(first).start();
          int after = tokens.get(i - 1).end();
          edits.add(new EditedText.Edit(start, start, "("));
          edits.add(new EditedText.Edit(after, after, ")" + UNKNOWN));
        }
        first = i + 1;
        listed = false;
      }
    }
  }

  private static char symbol(String sql, Token token) {
    return token.kind() == Kind.SYMBOL ? sql.charAt(token.start()) : ' ';
  }

  private static String word(String sql, Token token) {
    return token.kind() == Kind.WORD
        ? sql.substring(token.start(), token.end()).toUpperCase(Locale.ROOT)
        : "";
  }
}
