package dev.weir.content.sqlchart;

import dev.weir.sql.TokenSpan;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The clauses of a single SELECT without set operations, sampling, pivots or grouping sets.
 *
 * @param clauses the content of each clause by its first keyword, in upper case
 * @param scope the common table expressions that the SELECT can read, by lower-case name
 */
record Select(Map<String, TokenSpan> clauses, Map<String, Subquery> scope) {
  private static final Set<String> CLAUSES =
      Set.of(
          "SELECT", "FROM", "WHERE", "GROUP", "HAVING", "WINDOW", "QUALIFY", "ORDER", "LIMIT",
          "OFFSET");
  private static final Set<String> UNSUPPORTED =
      Set.of(
          "UNION",
          "EXCEPT",
          "INTERSECT",
          "SAMPLE",
          "TABLESAMPLE",
          "PIVOT",
          "UNPIVOT",
          "FETCH",
          "ROLLUP",
          "CUBE",
          "GROUPING",
          "AT");

  /** A query that is not parsed yet, with the common table expressions that it can read. */
  record Subquery(TokenSpan tokens, Map<String, Subquery> scope) {
    /** Parses the query; empty if it is not a SELECT of the supported form. */
    Optional<Select> parse() {
      Map<String, Subquery> visible = scope;
      TokenSpan rest = tokens;
      for (boolean more = rest.is(0, "WITH"); more; more = rest.is(0, ",")) {
        int open = rest.is(3, "MATERIALIZED") ? 4 : 3;
        int close = rest.closing(open);
        if (!rest.at(1).isName() || !rest.is(2, "AS") || !rest.is(close, ")")) {
          return Optional.empty();
        }
        Map<String, Subquery> extended = new HashMap<>(visible);
        extended.put(
            lower(rest.get(1).value()), new Subquery(rest.slice(open + 1, close), visible));
        visible = extended;
        rest = rest.from(close + 1);
      }
      return split(rest, visible);
    }
  }

  /**
   * An entry of the select list.
   *
   * @param alias null if the entry has none
   */
  record Item(TokenSpan expression, @Nullable String alias) {
    static Item of(TokenSpan tokens) {
      int last = tokens.size() - 1;
      if (tokens.at(last).isName() && tokens.is(last - 1, "AS")) {
        return new Item(tokens.slice(0, last - 1), tokens.get(last).value());
      }
      return tokens.at(last).isName() && (tokens.at(last - 1).isName() || tokens.is(last - 1, ")"))
          ? new Item(tokens.slice(0, last), tokens.get(last).value())
          : new Item(tokens, null);
    }

    /** Returns the name of the result column; empty if the engine derives it from an expression. */
    Optional<String> name() {
      return Optional.ofNullable(alias)
          .or(() -> ColumnReference.of(expression).map(ColumnReference::name));
    }
  }

  private static Optional<Select> split(TokenSpan tokens, Map<String, Subquery> scope) {
    if (!tokens.is(0, "SELECT") && !tokens.is(0, "FROM")) {
      return Optional.empty();
    }
    Map<String, TokenSpan> clauses = new HashMap<>();
    int end = tokens.size();
    for (int i : tokens.topLevel().boxed().toList().reversed()) {
      String word = tokens.get(i).text().toUpperCase(Locale.ROOT);
      boolean keyword = !tokens.is(i - 1, ".") && !tokens.is(i - 1, "AS");
      if (keyword && UNSUPPORTED.contains(word)) {
        return Optional.empty();
      }
      // These words also occur in IS DISTINCT FROM and WITHIN GROUP.
      if (keyword
          && CLAUSES.contains(word)
          && !tokens.is(i - 1, "DISTINCT")
          && !tokens.is(i - 1, "WITHIN")) {
        int start = Math.min(end, tokens.is(i + 1, "BY") ? i + 2 : i + 1);
        if (clauses.put(word, tokens.slice(start, end)) != null) {
          return Optional.empty();
        }
        end = i;
      }
    }
    return Optional.of(new Select(clauses, scope));
  }

  /** Returns the content of a clause; empty if the SELECT does not have it. */
  TokenSpan clause(String keyword) {
    return clauses.getOrDefault(keyword, TokenSpan.of(""));
  }

  boolean isDistinct() {
    return clause("SELECT").is(0, "DISTINCT");
  }

  /** Returns whether the select list is a plain {@code *}, or absent. */
  boolean selectsAll() {
    return clause("SELECT").isEmpty() || clause("SELECT").match("*").isPresent();
  }

  List<Item> items() {
    return clause("SELECT").from(isDistinct() ? 1 : 0).splitAtCommas().stream()
        .map(Item::of)
        .toList();
  }

  /** Returns the only entry of the select list that can have this name. */
  Optional<Item> item(String name) {
    List<Item> items = items();
    // These entries expand to columns whose names are not known here, or have a prefix alias.
    boolean open =
        items.stream()
            .map(Item::expression)
            .anyMatch(
                e ->
                    e.is(0, "*")
                        || (e.is(1, ".") && e.is(2, "*"))
                        || (e.is(1, ":") && !e.is(2, ":"))
                        || e.containsWord(Set.of("COLUMNS", "UNNEST")));
    List<Item> named =
        items.stream()
            .filter(item -> item.name().filter(name::equalsIgnoreCase).isPresent())
            .toList();
    return !open && named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty();
  }

  static String lower(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
