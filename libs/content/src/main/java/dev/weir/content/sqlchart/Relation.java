package dev.weir.content.sqlchart;

import dev.weir.sql.TokenSpan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a FROM clause. Exactly one of {@code table} and {@code subquery} is set.
 *
 * @param name the name that qualifies its columns; empty for a subquery without an alias
 * @param table {@code namespace.table} or {@code table}
 * @param subquery a subquery or a common table expression
 * @param condition the tokens after the alias, up to the next entry
 */
record Relation(
    String name, @Nullable String table, Select.@Nullable Subquery subquery, TokenSpan condition) {
  /** The keywords that can follow an entry and its alias. */
  private static final Set<String> JOIN_WORDS =
      Set.of(
          "ON",
          "USING",
          "LEFT",
          "RIGHT",
          "FULL",
          "INNER",
          "CROSS",
          "NATURAL",
          "ASOF",
          "SEMI",
          "ANTI",
          "POSITIONAL");

  /** Returns the only entry of a FROM clause; empty if it has several, or an unsupported one. */
  static Optional<Relation> only(Select select) {
    List<TokenSpan> entries = entries(select);
    return entries.size() == 1 || isRankingJoin(select)
        ? parse(entries.getFirst(), select)
        : Optional.empty();
  }

  /** Returns the entry that a column belongs to, if the SQL alone determines it. */
  static Optional<Relation> of(ColumnReference column, Select select) {
    if (column.qualifier() == null) {
      return only(select);
    }
    return list(select).stream()
        .filter(relation -> relation.name().equalsIgnoreCase(column.qualifier()))
        .findFirst();
  }

  /** Lists the supported entries of a FROM clause. */
  static List<Relation> list(Select select) {
    return entries(select).stream().flatMap(entry -> parse(entry, select).stream()).toList();
  }

  private static List<TokenSpan> entries(Select select) {
    TokenSpan from = select.clause("FROM");
    return from.split(i -> from.is(i, ",") || from.is(i, "JOIN"));
  }

  /**
   * Recognizes the join with which an earlier chart builder ranked categories. It adds each
   * category's total to the rows of the same table, and so neither drops nor repeats a row.
   */
  private static boolean isRankingJoin(Select select) {
    return select
        .clause("FROM")
        .match("_ JOIN ( SELECT _ AS _ , _ FROM _ GROUP BY 1 ) ON _ IS NOT DISTINCT FROM _")
        .filter(parts -> entries(select).size() == 2)
        .filter(parts -> parts.get(0).sameAs(parts.get(4)) && parts.get(1).sameAs(parts.get(5)))
        .filter(
            parts ->
                parts.get(2).compact().equals("\"ranked category\"")
                    && parts.get(2).sameAs(parts.get(6)))
        .isPresent();
  }

  private static Optional<Relation> parse(TokenSpan entry, Select select) {
    boolean nested = entry.is(0, "(");
    boolean qualified = entry.is(1, ".") && entry.at(2).isName();
    int end = nested ? entry.closing(0) + 1 : qualified ? 3 : 1;
    if (end == 0 || (!nested && !entry.at(0).isName())) {
      return Optional.empty();
    }
    TokenSpan rest = entry.from(entry.is(end, "AS") ? end + 1 : end);
    boolean aliased = rest.at(0).isName() && !rest.get(0).isWordIn(JOIN_WORDS);
    int next = aliased ? 1 : 0;
    // Anything else is a function call, a longer name or a list of column aliases.
    if (next < rest.size() && !rest.get(next).isWordIn(JOIN_WORDS)) {
      return Optional.empty();
    }
    String own = nested ? "" : entry.get(end - 1).value();
    String name = aliased ? rest.get(0).value() : own;
    TokenSpan condition = rest.from(next);
    if (nested) {
      return Optional.of(
          new Relation(
              name, null, new Select.Subquery(entry.slice(1, end - 1), select.scope()), condition));
    }
    if (!qualified && select.scope().containsKey(Select.lower(own))) {
      return Optional.of(
          new Relation(name, null, select.scope().get(Select.lower(own)), condition));
    }
    return own.contains(".")
        ? Optional.empty()
        : Optional.of(
            new Relation(
                name, qualified ? entry.get(0).value() + "." + own : own, null, condition));
  }
}
