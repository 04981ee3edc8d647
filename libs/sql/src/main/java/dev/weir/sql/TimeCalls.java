package dev.weir.sql;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds and replaces the uses of the current time in an expression, without a parser. Stateless.
 */
public final class TimeCalls {
  private static final Set<String> KEYWORDS =
      Set.of("current_date", "current_time", "current_timestamp", "localtime", "localtimestamp");

  /** The type in which each function or keyword reads the clock. */
  private static final Map<String, String> TYPES =
      Map.ofEntries(
          Map.entry("age", "TIMESTAMPTZ"),
          Map.entry("ago", "TIMESTAMPTZ"),
          Map.entry("clock_timestamp", "TIMESTAMPTZ"),
          Map.entry("current_date", "DATE"),
          Map.entry("current_localtime", "TIMESTAMP::TIME"),
          Map.entry("current_localtimestamp", "TIMESTAMP"),
          Map.entry("current_time", "TIMETZ"),
          Map.entry("current_timestamp", "TIMESTAMPTZ"),
          Map.entry("get_current_time", "TIMETZ"),
          Map.entry("get_current_timestamp", "TIMESTAMPTZ"),
          Map.entry("localtime", "TIMESTAMP::TIME"),
          Map.entry("localtimestamp", "TIMESTAMP"),
          Map.entry("now", "TIMESTAMPTZ"),
          Map.entry("statement_timestamp", "TIMESTAMPTZ"),
          Map.entry("today", "DATE"),
          Map.entry("transaction_timestamp", "TIMESTAMPTZ"));

  private TimeCalls() {}

  static boolean isName(String lowercase) {
    return TYPES.containsKey(lowercase);
  }

  /** Returns whether the name means the current time unless a column has it. */
  public static boolean isKeyword(String name) {
    return KEYWORDS.contains(name.toLowerCase(Locale.ROOT));
  }

  /** Returns whether the expression's value can change with time. */
  public static boolean occurIn(TokenSpan tokens) {
    return find(tokens).findAny().isPresent();
  }

  /** Returns whether the expression depends at most on the date in the session's time zone. */
  public static boolean useOnlyDate(TokenSpan tokens) {
    return find(tokens).allMatch(i -> TYPES.get(name(tokens, i)).equals("DATE"));
  }

  /**
   * Returns the expression as of an instant. Qualified and chained calls remain, so check the
   * result with {@link #occurIn}. No column may be named like a {@linkplain #isKeyword keyword}.
   */
  public static String replace(String expression, Instant time) {
    TokenSpan tokens = TokenSpan.of(expression);
    List<EditedText.Edit> edits = new ArrayList<>();
    for (int i : find(tokens).filter(each -> !tokens.is(each - 1, ".")).toArray()) {
      String name = name(tokens, i);
      Token first = tokens.get(i);
      String value = "('%s'::TIMESTAMPTZ::%s)".formatted(time, TYPES.get(name));
      if (!tokens.is(i + 1, "(")) {
        edits.add(new EditedText.Edit(first, value));
      } else if (tokens.is(i + 2, ")")) {
        edits.add(new EditedText.Edit(first.start(), tokens.get(i + 2).end(), value));
      } else if (name.equals("age")) {
        edits.add(new EditedText.Edit(tokens.get(i + 1), "(" + value + "::DATE::TIMESTAMP, "));
      } else if (name.equals("ago") && tokens.closing(i + 1) >= 0) {
        edits.add(new EditedText.Edit(first, "(" + value + " - "));
        edits.add(new EditedText.Edit(tokens.get(tokens.closing(i + 1)), ")::INTERVAL)"));
      }
    }
    return EditedText.of(expression, edits).text();
  }

  private static IntStream find(TokenSpan tokens) {
    // With two arguments, age does not read the clock.
    return IntStream.range(0, tokens.size())
        .filter(
            i ->
                tokens.is(i + 1, "(")
                    ? isName(name(tokens, i)) && tokens.inside(i + 1).splitAtCommas().size() < 2
                    : KEYWORDS.contains(name(tokens, i)));
  }

  private static String name(TokenSpan tokens, int index) {
    return tokens.get(index).isName() ? ColumnReferences.fold(tokens.get(index).value()) : "";
  }
}
