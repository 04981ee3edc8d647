package dev.weir.engine.analyzer.command;

import dev.weir.sql.TokenSpan;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The VALUES list of an INSERT, split into its values. When the list is the direct source of an
 * INSERT, DuckDB casts each value to its target column. When it is nested in another query, DuckDB
 * first coerces all rows to a common type. Immutable.
 *
 * @param query the whole query, which may be parenthesized and have ORDER BY and LIMIT
 * @param rows at least one row; rows may differ in length
 */
public record ValuesList(SqlSlice query, List<List<SqlSlice>> rows) {

  /**
   * Parses a VALUES list. Returns null for any other query, including a set operation, and for a
   * malformed list.
   */
  public static @Nullable ValuesList of(SqlSlice query) {
    TokenSpan tokens = query.tokens();
    int at = 0;
    while (tokens.is(at, "(")) {
      at++;
    }
    List<List<SqlSlice>> rows = new ArrayList<>();
    while (tokens.is(at, rows.isEmpty() ? "VALUES" : ",", "(")) {
      rows.add(
          tokens.inside(at + 1).splitAtCommas().stream()
              .filter(value -> !value.isEmpty())
              .map(query::subSlice)
              .toList());
      at = tokens.after(at + 1);
    }
    boolean combined = tokens.from(at).containsWord(SqlSlice.SET_OPERATORS);
    return rows.isEmpty() || combined ? null : new ValuesList(query, rows);
  }

  /**
   * Returns the text between the parentheses of {@code VALUES (a, b)}; null for any other query.
   */
  public static @Nullable SqlSlice singleRow(SqlSlice query) {
    return query
        .tokens()
        .match("VALUES ( _ )")
        .map(row -> query.subSlice(row.getFirst()))
        .orElse(null);
  }
}
