package dev.weir.engine.write.dml;

import dev.weir.engine.analyzer.command.SqlSlice;
import dev.weir.sql.Token;
import dev.weir.sql.Token.Kind;
import dev.weir.sql.TokenSpan;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the statement parameters that form an entire column value, as in {@code VALUES (?, ?)},
 * rather than part of an expression.
 */
final class BareParameters {
  /** Keywords that end a select list. */
  private static final Set<String> LIST_ENDS =
      Set.of("FROM", "WHERE", "GROUP", "HAVING", "ORDER", "LIMIT", "UNION", "EXCEPT", "INTERSECT");

  private BareParameters() {}

  /** Returns whether the value consists of only a parameter. */
  static boolean isBare(SqlSlice value) {
    return value.parameters().size() == 1
        && value.parameters().getFirst().length() == value.text().length();
  }

  /**
   * Returns the zero-based column index of each parameter that forms an entire column value, keyed
   * by parameter index.
   */
  static Map<Integer, Integer> of(SqlSlice query) {
    String sql = query.text();
    Map<Integer, SqlSlice.Parameter> parameters =
        query.parameters().stream()
            .collect(Collectors.toMap(SqlSlice.Parameter::offset, Function.identity()));
    TokenSpan tokens = TokenSpan.of(sql);
    int level = tokens.getFirst().isWord("VALUES") ? 1 : 0;
    Map<Integer, Integer> columns = new HashMap<>();
    boolean inList = level == 1;
    boolean begins = false;
    int depth = 0;
    int column = 0;
    for (Token token : tokens) {
      SqlSlice.Parameter parameter = parameters.get(token.start());
      if (parameter != null) {
        int end = parameter.offset() + parameter.length();
        if (inList && begins && depth == level && endsValue(sql, end)) {
          columns.put(parameter.index(), column);
        }
        begins = false;
      } else if (token.kind() == Kind.WORD && depth == 0 && level == 0) {
        String word = sql.substring(token.start(), token.end()).toUpperCase(Locale.ROOT);
        begins = word.equals("SELECT");
        column = begins ? 0 : column;
        inList = begins || (inList && !LIST_ENDS.contains(word));
      } else {
        char symbol = token.kind() == Kind.SYMBOL ? sql.charAt(token.start()) : ' ';
        depth += "([{".indexOf(symbol) >= 0 ? 1 : ")]}".indexOf(symbol) >= 0 ? -1 : 0;
        begins = depth == level && (symbol == ',' || (symbol == '(' && level == 1));
        column = symbol == ',' && begins ? column + 1 : begins ? 0 : column;
      }
    }
    return columns;
  }

  /** Returns whether the next token ends the value. */
  private static boolean endsValue(String sql, int end) {
    List<Token> next = TokenSpan.of(sql, end, 1);
    if (next.isEmpty()) {
      return true;
    }
    Token token = next.getFirst();
    return sql.charAt(token.start()) == ','
        || sql.charAt(token.start()) == ')'
        || token.isWord("AS")
        || LIST_ENDS.stream().anyMatch(word -> token.isWord(word));
  }
}
