package dev.weir.sql;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the subqueries of a row filter or mask, and their tables. It reads tokens, because meta has
 * no SQL parser. The engine refuses a policy whose syntax tree has any other table. Stateless.
 */
public final class PolicySubqueries {
  /** The alias of the filtered row in a {@linkplain #qualify qualified} expression. */
  public static final String ROW = "\"@row\"";

  private static final String CATALOG = "weir";
  private static final List<String> JOIN_WORDS =
      List.of(
          "JOIN",
          "INNER",
          "LEFT",
          "RIGHT",
          "FULL",
          "CROSS",
          "NATURAL",
          "SEMI",
          "ANTI",
          "ASOF",
          "POSITIONAL",
          "ON",
          "USING");
  static final List<String> AFTER_FROM =
      List.of(
          "SELECT",
          "WHERE",
          "GROUP",
          "HAVING",
          "WINDOW",
          "QUALIFY",
          "ORDER",
          "LIMIT",
          "UNION",
          "EXCEPT",
          "INTERSECT");

  /** The dotted name of a table, and the token after it. */
  private record Table(List<Token> path, Token next) {
    List<String> levels() {
      boolean catalog = path.size() > 2 && path.getFirst().isNamed(CATALOG);
      return path.stream().skip(catalog ? 1 : 0).map(Token::value).toList();
    }
  }

  private PolicySubqueries() {}

  /** Returns whether the expression has a subquery. */
  public static boolean occurIn(String expression) {
    return !list(expression).isEmpty();
  }

  /** Returns the outermost subqueries, with their parentheses. */
  public static List<TokenSpan> list(String expression) {
    TokenSpan tokens = TokenSpan.of(expression);
    List<TokenSpan> queries = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i = opensQuery(tokens, i) ? tokens.after(i) : i + 1) {
      if (opensQuery(tokens, i)) {
        queries.add(tokens.slice(i, tokens.after(i)));
      }
    }
    return queries;
  }

  static boolean opensQuery(TokenSpan tokens, int open) {
    if (!tokens.is(open, "(") || tokens.is(open - 1, "trim")) {
      return false;
    }
    TokenSpan inside = tokens.inside(open);
    return inside.is(0, "FROM")
        || inside.is(0, "WITH")
        || inside.topLevel().anyMatch(i -> inside.is(i, "SELECT") && !inside.is(i - 1, "."));
  }

  /**
   * Makes the subqueries independent of the filtered relation's name: an unqualified table gets its
   * namespace, and a column that its name qualifies gets {@link #ROW}.
   *
   * @param relation the levels of the namespace, followed by the name
   */
  public static String qualify(String expression, List<String> relation) {
    List<EditedText.Edit> edits = new ArrayList<>();
    for (TokenSpan query : list(expression)) {
      List<Table> tables = tablesOf(query);
      for (Table table : tables) {
        if (table.path().size() == 1) {
          Token name = table.path().getFirst();
          String[] namespace = relation.subList(0, relation.size() - 1).toArray(String[]::new);
          edits.add(
              new EditedText.Edit(
                  name, " " + CATALOG + "." + SqlText.table(namespace, name.value())));
        }
      }
      findRowQualifiers(query, tables, relation.getLast())
          .forEach(token -> edits.add(new EditedText.Edit(token, ROW)));
    }
    return EditedText.of(expression, edits).text();
  }

  /** Returns none if the name may also be that of a FROM item in the subquery. */
  private static List<Token> findRowQualifiers(TokenSpan query, List<Table> tables, String name) {
    List<Token> qualifiers = new ArrayList<>();
    for (int i = 0; i < query.size(); i++) {
      Token token = query.get(i);
      if (!token.isNamed(name)) {
        continue;
      }
      Table table =
          tables.stream().filter(each -> each.path().contains(token)).findAny().orElse(null);
      if (table != null) {
        if (table.path().getLast().equals(token) && !hasAlias(query, table)) {
          return List.of();
        }
      } else if (!query.is(i - 1, ".")) {
        if (!query.is(i + 1, ".")) {
          return List.of();
        }
        qualifiers.add(token);
      }
    }
    return qualifiers;
  }

  private static boolean hasAlias(TokenSpan query, Table table) {
    return table.next().isWord("AS")
        || IntStream.range(0, query.size())
            .anyMatch(i -> query.is(i, table.next().text(), ".") && query.get(i).isName());
  }

  /** Returns the names of the tables that the subqueries read, without the catalog. */
  public static Set<List<String>> tables(String expression) {
    return list(expression).stream()
        .flatMap(query -> tablesOf(query).stream())
        .map(Table::levels)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /**
   * Replaces each table with a subquery of the same name.
   *
   * @param queries gives the query for each name in {@link #tables}
   */
  public static String replaceTables(String expression, Function<List<String>, String> queries) {
    List<EditedText.Edit> edits = new ArrayList<>();
    for (TokenSpan query : list(expression)) {
      for (Table table : tablesOf(query)) {
        Token name = table.path().getLast();
        Token next = table.next();
        boolean aliased = next.isName() && !next.isWordIn(AFTER_FROM) && !next.isWordIn(JOIN_WORDS);
        String alias = aliased ? "" : " AS " + SqlText.name(name.value());
        edits.add(
            new EditedText.Edit(
                table.path().getFirst().start(),
                name.end(),
                "(" + queries.apply(table.levels()) + ")" + alias));
      }
    }
    return EditedText.of(expression, edits).text();
  }

  private static List<Table> tablesOf(TokenSpan query) {
    List<Table> tables = new ArrayList<>();
    Set<Integer> joins = new HashSet<>();
    for (int open = 0; open < query.size(); open++) {
      boolean isQuery = opensQuery(query, open);
      if (isQuery || joins.contains(open)) {
        for (int item : findFromItems(query, open, !isQuery)) {
          if (query.is(item, "(")) {
            joins.add(item);
          } else {
            readTable(query, item).ifPresent(tables::add);
          }
        }
      }
    }
    return tables;
  }

  /** Returns the first index of each FROM item directly in a query or a parenthesized join. */
  private static List<Integer> findFromItems(TokenSpan tokens, int open, boolean join) {
    List<Integer> items = new ArrayList<>();
    boolean inFrom = join && !tokens.is(open + 1, "VALUES");
    if (inFrom) {
      items.add(open + 1);
    }
    for (int i = open + 1; i < tokens.closing(open); i = tokens.after(i)) {
      if (tokens.is(i - 1, ".")) {
        continue;
      }
      boolean from = tokens.is(i, "FROM") && !tokens.is(i - 1, "DISTINCT");
      inFrom = from || (inFrom && !tokens.get(i).isWordIn(AFTER_FROM));
      if (from || (inFrom && (tokens.is(i, "JOIN") || tokens.is(i, ",")))) {
        items.add(tokens.is(i + 1, "LATERAL") ? i + 2 : i + 1);
      }
    }
    return items;
  }

  private static Optional<Table> readTable(TokenSpan query, int first) {
    List<Token> path = new ArrayList<>(List.of(query.at(first)));
    int next = first + 1;
    for (; query.is(next, "."); next += 2) {
      path.add(query.at(next + 1));
    }
    boolean table =
        path.stream().allMatch(Token::isName)
            && !query.is(next, "(")
            && (path.size() > 1 || !definesCte(query, path.getFirst().value()));
    return table ? Optional.of(new Table(path, query.at(next))) : Optional.empty();
  }

  private static boolean definesCte(TokenSpan query, String name) {
    return IntStream.range(0, query.size())
        .filter(i -> query.get(i).isNamed(name))
        .map(i -> query.is(i + 1, "(") ? query.after(i + 1) : i + 1)
        .anyMatch(
            i ->
                query.is(i, "AS", "(")
                    || query.is(i, "AS", "MATERIALIZED")
                    || query.is(i, "AS", "NOT"));
  }

  /**
   * Returns a query that binds only if the subqueries use no column of the filtered row without
   * {@link #ROW}. In SQL, {@code id IN (SELECT id FROM t)} is true for every row if t has no column
   * id.
   *
   * @param rows a FROM item with the filtered rows
   */
  public static String scopeCheck(String expression, String rows) {
    return "SELECT true%s FROM (SELECT \"@rows\" AS %s FROM (SELECT * FROM %s) AS \"@rows\")"
        .formatted(
            list(expression).stream()
                .map(query -> ", EXISTS " + query.text())
                .collect(Collectors.joining()),
            ROW,
            rows);
  }
}
