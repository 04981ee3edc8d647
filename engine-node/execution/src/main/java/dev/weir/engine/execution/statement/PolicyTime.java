package dev.weir.engine.execution.statement;

import dev.weir.engine.execution.duckdb.TransactionTime;
import dev.weir.sql.ColumnReferences;
import dev.weir.sql.EditedText;
import dev.weir.sql.SqlText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Makes a row filter or mask bypass {@link TransactionTime}. Otherwise a user could read expired
 * rows by leaving a transaction open. Stateless.
 */
public final class PolicyTime {
  /** The function that each keyword calls, unless a column has its name. */
  private static final Map<String, String> KEYWORDS =
      Map.of(
          "current_date", "current_date",
          "current_time", "get_current_time",
          "current_timestamp", "get_current_timestamp",
          "localtime", "current_localtime",
          "localtimestamp", "current_localtimestamp");

  private PolicyTime() {}

  /**
   * Returns the expression with the time of the statement.
   *
   * @param isColumn tests whether a lowercase name is a column that the expression can read
   */
  public static String rewrite(String expression, Predicate<String> isColumn) {
    return EditedText.of(expression, edits(expression, isColumn)).text();
  }

  static List<EditedText.Edit> edits(String expression, Predicate<String> isColumn) {
    TokenSpan tokens = TokenSpan.of(expression);
    List<EditedText.Edit> edits = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      String name = tokens.get(i).isName() ? ColumnReferences.fold(tokens.get(i).value()) : "";
      if (name.equals("ago") && tokens.is(i + 1, "(")) {
        edits.addAll(expandAgo(tokens, i));
      } else if (TransactionTime.replaces(name) && tokens.is(i + 1, "(", ")")) {
        edits.add(new EditedText.Edit(startOfName(tokens, i), tokens.get(i + 2).end(), call(name)));
      } else if (KEYWORDS.containsKey(name)
          && !tokens.is(i - 1, ".")
          && !isColumn.test(name)
          && !isAlias(tokens, name)) {
        edits.add(new EditedText.Edit(tokens.get(i), call(KEYWORDS.get(name))));
      }
    }
    return edits;
  }

  /** DuckDB's {@code ago} is a macro that looks up the current time on the search path. */
  private static List<EditedText.Edit> expandAgo(TokenSpan tokens, int name) {
    Token close = tokens.get(tokens.closing(name + 1));
    if (tokens.inside(name + 1).isEmpty()) {
      String methods = "cast_to_type(NULL::INTERVAL).subtract().\"+\"(" + call("now") + ")";
      return List.of(new EditedText.Edit(tokens.get(name).start(), close.end(), methods));
    }
    return List.of(
        new EditedText.Edit(
            startOfName(tokens, name), tokens.get(name).end(), "(" + call("now") + " - "),
        new EditedText.Edit(close, ")::INTERVAL)"));
  }

  private static int startOfName(TokenSpan tokens, int last) {
    int first = last;
    while (tokens.is(first - 1, ".") && tokens.at(first - 2).isName()) {
      first -= 2;
    }
    return tokens.get(first).start();
  }

  private static boolean isAlias(TokenSpan tokens, String name) {
    return IntStream.range(1, tokens.size())
        .anyMatch(i -> tokens.is(i - 1, "AS") && tokens.get(i).isNamed(name));
  }

  private static String call(String function) {
    return " system.main." + SqlText.name(function) + "()";
  }
}
