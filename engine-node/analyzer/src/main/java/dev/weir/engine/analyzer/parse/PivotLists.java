package dev.weir.engine.analyzer.parse;

import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.List;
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

  static void add(TokenSpan tokens, List<EditedText.Edit> edits) {
    for (int i = 0; i < tokens.size(); i++) {
      if (beginsPivot(tokens, i)) {
        addTo(tokens.from(i + 1), edits);
      }
    }
  }

  private static boolean beginsPivot(TokenSpan tokens, int at) {
    Token before = tokens.at(at - 1);
    return tokens.is(at, "PIVOT")
        && (at == 0 || before.isSymbolIn("()") || before.isWordIn(PRECEDING_KEYWORDS));
  }

  /**
   * Adds the placeholders for {@code source ON column, column USING …}, where the source may itself
   * be a join with ON.
   */
  private static void addTo(TokenSpan rest, List<EditedText.Edit> edits) {
    TokenSpan pivot =
        rest.slice(0, rest.find(i -> rest.get(i).isSymbolIn(");") || beginsPivot(rest, i)));
    TokenSpan tail = pivot.from(pivot.find(i -> pivot.is(i, "ON")));
    TokenSpan on = tail.slice(0, tail.find(i -> tail.get(i).isWordIn(FOLLOWING_KEYWORDS)));
    for (TokenSpan column : on.split(i -> on.is(i, "ON")).getLast().splitAtCommas()) {
      if (!column.isEmpty() && column.topLevel().noneMatch(i -> column.is(i, "IN"))) {
        int start = column.getFirst().start();
        int end = column.getLast().end();
        edits.add(new EditedText.Edit(start, start, "("));
        edits.add(new EditedText.Edit(end, end, ")" + UNKNOWN));
      }
    }
  }
}
