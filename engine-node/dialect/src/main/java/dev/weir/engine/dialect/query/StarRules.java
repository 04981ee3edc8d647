package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gives the columns of an unqualified star PostgreSQL's order and names. */
final class StarRules {
  /** Each star repeats all columns of USING. */
  private static final int STARS_MAX = 4;

  /** Bounds the recursion over joins. */
  private static final int JOINS_MAX = 200;

  private final Translation translation;
  private final ColumnNames names;
  private final Query root;
  private final boolean severalStars;

  StarRules(Translation translation, Query root) {
    this.translation = translation;
    this.names = new ColumnNames(translation);
    this.root = root;
    this.severalStars = root.findAll(Expr.Star.class).size() > 1;
  }

  Fragment rewrite(Query.Select select) {
    Fragment rebuilt = translation.rebuild(select);
    List<Expr> stars = select.items().stream().filter(StarRules::isPlainStar).toList();
    if (stars.isEmpty() || !showsOrder(select)) {
      return rebuilt;
    }
    List<Fragment> columns =
        merges(select.from())
            ? joined(select.from())
            : select == root ? repeated(select.from()) : List.of();
    if (columns.isEmpty()) {
      return rebuilt;
    }
    if (stars.size() > STARS_MAX) {
      throw Translation.unsupported(
          "more than " + STARS_MAX + " stars over USING or repeated names", "List the columns.");
    }
    List<Fragment> items = new ArrayList<>();
    select
        .items()
        .forEach(
            item ->
                items.addAll(isPlainStar(item) ? columns : List.of(translation.get(item).sql())));
    return rebuilt.withItems(items);
  }

  /** Warns where a SELECT reads a name that its subquery repeats, which PostgreSQL refuses. */
  void warnOfRepeatedNames(Query.Select select) {
    select
        .from()
        .walk(
            node -> {
              if (node instanceof FromItem source) {
                Set<String> seen = new HashSet<>();
                listNames(source).stream()
                    .filter(name -> !seen.add(name))
                    .distinct()
                    .filter(name -> reads(select, source, name))
                    .map(
                        "A subquery has several columns named %s, and the name means the first. Rename the others."
                            ::formatted)
                    .forEach(translation::warn);
              }
              return node instanceof FromItem.Join;
            });
  }

  private static boolean reads(Query.Select select, FromItem source, String name) {
    List<List<String>> paths = new ArrayList<>();
    select.walk(
        node ->
            node instanceof Expr.Column column
                ? paths.add(column.path())
                : node == select || !(node instanceof Query));
    return paths.contains(List.of(name)) || paths.contains(List.of(source.label(), name));
  }

  private static boolean isPlainStar(Expr item) {
    return item instanceof Expr.Star star && star.isPlain() && star.qualifier().isEmpty();
  }

  private boolean showsOrder(Query.Select select) {
    boolean positional = severalStars || !select.modifiers().isEmpty() || !select.isUngrouped();
    return switch (select.parent()) {
      case Expr.Subquery subquery -> !subquery.exists();
      case FromItem item -> positional || !item.columnAliases().isEmpty();
      case Query.Cte cte -> positional || !cte.columnAliases().isEmpty();
      case null, default -> true;
    };
  }

  /** In PostgreSQL, each join yields the columns of its USING first. */
  private static List<Fragment> joined(FromItem from) {
    List<FromItem.Join> joins = listJoins(from);
    if (joins.size() > JOINS_MAX
        || joins.stream().anyMatch(join -> join.pairing() == FromItem.Pairing.NATURAL)) {
      throw Translation.unsupported(
          "* over NATURAL JOIN or more than " + JOINS_MAX + " joins",
          "List the columns, or join with USING.");
    }
    Map<String, Fragment> leading = new LinkedHashMap<>();
    List<FromItem> later = new ArrayList<>();
    FromItem rest = from;
    while (rest instanceof FromItem.Join join && !join.using().isEmpty() && !merges(join.right())) {
      join.using().forEach(name -> leading.computeIfAbsent(name, _ -> requireAbsent(name, later)));
      join.right()
          .walk(
              node -> {
                if (node instanceof FromItem item && !item.label().isEmpty()) {
                  later.add(item);
                }
                return node instanceof FromItem.Join;
              });
      rest = join.left();
    }
    List<Fragment> columns = new ArrayList<>();
    if (!merges(rest)) {
      columns.addAll(leading.values());
      columns.add(Fragment.star("").withExcluded(leading.keySet()));
    } else {
      expand(from, Set.of(), columns);
    }
    return columns;
  }

  /** Returns a column of USING. EXCLUDE would also drop a column of its name from a later table. */
  private static Fragment requireAbsent(String name, List<FromItem> later) {
    Fragment column = Fragment.column(List.of(name));
    Fragment rows =
        Fragment.call(
            "row", later.stream().map(item -> Fragment.column(List.of(item.label()))).toList());
    return later.isEmpty()
        ? column
        : Fragment.call("pg_op_join_column", column, Fragment.string(name), rows).withAlias(name);
  }

  /**
   * Lists the columns table by table.
   *
   * @param merged the columns of this item that an enclosing join has listed
   */
  private static void expand(FromItem item, Set<String> merged, List<Fragment> columns) {
    if (item instanceof FromItem.Join join && join.using().containsAll(merged)) {
      join.using().stream()
          .filter(name -> !merged.contains(name))
          .forEach(name -> columns.add(Fragment.column(List.of(name))));
      expand(join.left(), new LinkedHashSet<>(join.using()), columns);
      expand(join.right(), new LinkedHashSet<>(join.using()), columns);
    } else if (item instanceof FromItem.Join || item.label().isEmpty()) {
      throw Translation.unsupported(
          "* over this combination of USING and other joins",
          "List the columns, or write table.* for each table.");
    } else {
      columns.add(Fragment.star(item.label()).withExcluded(merged));
    }
  }

  private static boolean merges(FromItem from) {
    return listJoins(from).stream()
        .anyMatch(join -> !join.using().isEmpty() || join.pairing() == FromItem.Pairing.NATURAL);
  }

  private static List<FromItem.Join> listJoins(FromItem from) {
    List<FromItem.Join> joins = new ArrayList<>();
    from.walk(node -> node instanceof FromItem.Join join && joins.add(join));
    return joins;
  }

  /**
   * Removes the suffixes that DuckDB gives a subquery's repeated names; empty if there are none.
   */
  private List<Fragment> repeated(FromItem from) {
    List<String> written = listNames(from);
    Set<String> distinct = new HashSet<>(written);
    Map<String, Integer> counts = new HashMap<>();
    List<Fragment> columns = new ArrayList<>();
    for (String name : written) {
      int earlier = counts.merge(name, 1, Integer::sum) - 1;
      String unique = earlier == 0 ? name : name + "_" + earlier;
      if (earlier > 0 && distinct.contains(unique)) {
        throw Translation.unsupported(
            "* over two columns \"" + name + "\" and a column \"" + unique + "\"",
            "Rename one of them.");
      }
      columns.add(Fragment.column(List.of(unique)).withAlias(name));
    }
    return distinct.size() == written.size() ? List.of() : columns;
  }

  /** Returns no names if they depend on the catalog. */
  private List<String> listNames(FromItem from) {
    Query.Cte cte = from instanceof FromItem.Table table ? table.findCte() : null;
    Query query =
        from instanceof FromItem.Subquery subquery
            ? subquery.query()
            : cte != null && cte.columnAliases().isEmpty() ? cte.query() : null;
    while (query instanceof Query.SetOperation operation && !operation.byName()) {
      query = operation.operands().getFirst();
    }
    return query instanceof Query.Select select
            && from.columnAliases().isEmpty()
            && select.items().stream().noneMatch(SelectRules::expands)
        ? select.items().stream().map(names::of).toList()
        : List.of();
  }
}
