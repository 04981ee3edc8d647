package dev.weir.sql;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds uses of the current time and of random values, for components without a SQL parser. The
 * names are those of the volatile section in the analyzer's {@code functions.txt}. Stateless.
 */
public final class VolatileCalls {
  private static final List<String> KEYWORDS =
      List.of("current_date", "current_time", "current_timestamp", "localtime", "localtimestamp");
  private static final List<String> FUNCTIONS =
      List.of(
          "age",
          "ago",
          "clock_timestamp",
          "current_localtime",
          "current_localtimestamp",
          "gen_random_uuid",
          "get_current_time",
          "get_current_timestamp",
          "now",
          "random",
          "reservoir_quantile",
          "statement_timestamp",
          "today",
          "transaction_timestamp",
          "uuid",
          "uuidv4",
          "uuidv7");

  private VolatileCalls() {}

  /** Returns whether the expression's value can change although no row does. */
  public static boolean occurIn(TokenSpan tokens) {
    return IntStream.range(0, tokens.size())
        .anyMatch(
            i ->
                KEYWORDS.stream().anyMatch(tokens.get(i)::isNamed)
                    || (tokens.is(i + 1, "(")
                        && FUNCTIONS.stream().anyMatch(tokens.get(i)::isNamed)));
  }
}
