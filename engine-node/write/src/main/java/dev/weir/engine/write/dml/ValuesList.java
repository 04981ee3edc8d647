package dev.weir.engine.write.dml;

import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.SqlLexer;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The VALUES list of an INSERT, split into its values. When the list is the direct source of an
 * INSERT, DuckDB casts each value to its target column. When it is nested in another query, DuckDB
 * first coerces all rows to a common type. Immutable.
 *
 * @param query the whole query, which may be parenthesized and have ORDER BY and LIMIT
 * @param rows at least one row; rows may differ in length
 */
record ValuesList(SqlSlice query, List<List<SqlSlice>> rows) {
  private static final Set<String> SET_OPERATORS = Set.of("UNION", "EXCEPT", "INTERSECT");

  /**
   * Parses a VALUES list. Returns null for any other query, including a set operation, and for a
   * malformed list.
   */
  static @Nullable ValuesList of(SqlSlice query) {
    String sql = query.text();
    List<Token> tokens = SqlLexer.tokenize(sql);
    int at = 0;
    while (symbol(sql, tokens, at) == '(') {
      at++;
    }
    if (at == tokens.size() || !tokens.get(at).isWord("VALUES")) {
      return null;
    }
    List<List<SqlSlice>> rows = new ArrayList<>();
    while (symbol(sql, tokens, at + 1) == '(') {
      List<SqlSlice> row = new ArrayList<>();
      at = readRow(query, tokens, at + 2, row);
      if (at < 0) {
        return null;
      }
      rows.add(row);
      if (symbol(sql, tokens, at) != ',') {
        break;
      }
    }
    boolean combined =
        tokens.subList(at, tokens.size()).stream()
            .anyMatch(token -> SET_OPERATORS.stream().anyMatch(word -> token.isWord(word)));
    return rows.isEmpty() || combined ? null : new ValuesList(query, rows);
  }

  /** Returns the index of the token after the row's closing parenthesis, or -1 if it has none. */
  private static int readRow(SqlSlice query, List<Token> tokens, int from, List<SqlSlice> row) {
    int depth = 0;
    int first = from;
    for (int at = from; at < tokens.size(); at++) {
      char symbol = symbol(query.text(), tokens, at);
      if (depth == 0 && (symbol == ',' || symbol == ')')) {
        if (first < at) {
          row.add(query.subSlice(tokens.get(first).start(), tokens.get(at - 1).end()));
        }
        if (symbol == ')') {
          return at + 1;
        }
        first = at + 1;
      } else if ("([{".indexOf(symbol) >= 0) {
        depth++;
      } else if (")]}".indexOf(symbol) >= 0) {
        depth--;
      }
    }
    return -1;
  }

  private static char symbol(String sql, List<Token> tokens, int at) {
    return at < tokens.size() && tokens.get(at).kind() == Kind.SYMBOL
        ? sql.charAt(tokens.get(at).start())
        : ' ';
  }
}
