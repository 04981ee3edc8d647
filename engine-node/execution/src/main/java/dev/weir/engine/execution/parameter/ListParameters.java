package dev.weir.engine.execution.parameter;

import dev.weir.sql.EditedText;
import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parameters of a query that must be lists, as in {@code id = ANY($1)} or {@code tags @> $1}.
 * DuckDB infers no type for them, but it does for a plain comparison in their place. Immutable.
 */
final class ListParameters {
  private static final List<String> QUANTIFIERS = List.of("ANY", "SOME", "ALL", "IN");
  private static final List<String> LIST_OPERATORS = List.of("@>", "<@", "&&");

  private final String sql;
  private final List<EditedText.Edit> edits = new ArrayList<>();

  /** The text that turns the type in the comparison into the parameter's type, by number. */
  private final Map<Integer, String> suffixes = new HashMap<>();

  private ListParameters(String sql) {
    this.sql = sql;
  }

  /**
   * Finds the parameters.
   *
   * @param sql a query with numbered parameters
   * @param known the numbers of the parameters that have a type already
   */
  static ListParameters of(String sql, Set<Integer> known) {
    ListParameters lists = new ListParameters(sql);
    TokenSpan tokens = TokenSpan.of(sql);
    List<Token> others = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      int number = numberOf(tokens.get(i));
      if (number > 0 && !known.contains(number) && !lists.compare(tokens, i, number)) {
        others.add(tokens.get(i));
      }
    }
    // Any other use of such a parameter needs the list, which the comparison has made an element.
    others.stream()
        .filter(token -> lists.suffixes.containsKey(numberOf(token)))
        .forEach(token -> lists.edits.add(new EditedText.Edit(token, "NULL")));
    return lists;
  }

  private static int numberOf(Token token) {
    return token.kind() == Token.Kind.PARAMETER && token.text().matches("\\$\\d{1,6}")
        ? Integer.parseInt(token.text().substring(1))
        : 0;
  }

  /** Replaces the construct around a parameter by a comparison, if it requires a list. */
  private boolean compare(TokenSpan tokens, int at, int number) {
    // DuckDB prints ANY($1) with a subquery.
    boolean unnested =
        tokens.is(at - 4, "(", "SELECT", "unnest", "(") && tokens.is(at + 1, ")", ")");
    int open = unnested ? at - 4 : at - 1;
    if (open > 0
        && tokens.is(open, "(")
        && tokens.is(at + 1, ")")
        && tokens.get(open - 1).isWordIn(QUANTIFIERS)
        && (unnested || !tokens.is(open - 1, "IN"))) {
      String element = tokens.is(open - 1, "IN") ? " IN ($%d)" : " ($%d)";
      replace(tokens, open - 1, tokens.closing(open), element.formatted(number));
      suffixes.putIfAbsent(number, "[]");
      return true;
    }
    boolean cast = tokens.is(at + 1, ":");
    int operator = isListOperator(tokens, at - 2) ? at - 2 : at + 1;
    if (cast || !isListOperator(tokens, operator) || isBetweenParameters(tokens, operator)) {
      return false;
    }
    replace(tokens, operator, operator + 1, " = ");
    suffixes.putIfAbsent(number, "");
    return true;
  }

  private static boolean isListOperator(TokenSpan tokens, int at) {
    return at > 0
        && at + 2 < tokens.size()
        && LIST_OPERATORS.contains(tokens.slice(at, at + 2).text());
  }

  private static boolean isBetweenParameters(TokenSpan tokens, int operator) {
    return numberOf(tokens.get(operator - 1)) > 0 && numberOf(tokens.get(operator + 2)) > 0;
  }

  private void replace(TokenSpan tokens, int first, int last, String text) {
    edits.add(new EditedText.Edit(tokens.get(first).start(), tokens.get(last).end(), text));
  }

  boolean isEmpty() {
    return suffixes.isEmpty();
  }

  /** Returns the query with the comparisons. It is only prepared, and never runs. */
  String asComparisons() {
    return EditedText.of(sql, edits).text();
  }

  /**
   * Returns the types of the lists, by parameter number.
   *
   * @param compared the types of all parameters of {@link #asComparisons}
   */
  Map<Integer, String> types(List<String> compared) {
    Map<Integer, String> types = new HashMap<>();
    suffixes.forEach((number, suffix) -> types.put(number, compared.get(number - 1) + suffix));
    return types;
  }
}
