package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the column names of a derived table, or refuses if its text does not determine them. */
final class DerivedColumns {
  private static final String UNKNOWN =
      "a column name may be ambiguous, because a joined subquery does not list its columns";

  /** Bounds the work for common table expressions that read each other repeatedly. */
  private static final int NODES_MAX = 200;

  private int nodes;

  private DerivedColumns() {}

  static List<String> list(FromItem item) {
    return new DerivedColumns().namesOf(item);
  }

  private List<String> namesOf(Node node) {
    Refusal.unless(++nodes <= NODES_MAX, UNKNOWN);
    List<String> names =
        switch (node) {
          case FromItem.Subquery subquery -> namesOf(subquery.query());
          case FromItem.Table table when table.findCte() instanceof Query.Cte cte ->
              rename(namesOf(cte.query()), cte.columnAliases());
          case FromItem.Values values ->
              IntStream.range(0, values.rows().getFirst().size()).mapToObj(i -> "col" + i).toList();
          case Query.Select select -> outputsOf(select);
          case Query.SetOperation set when set.byName() ->
              set.operands().stream().flatMap(operand -> namesOf(operand).stream()).toList();
          case Query.SetOperation set -> namesOf(set.operands().getFirst());
          default -> throw new Refusal(UNKNOWN);
        };
    return node instanceof FromItem item ? rename(names, item.columnAliases()) : names;
  }

  private List<String> outputsOf(Query.Select select) {
    List<String> names = new ArrayList<>();
    for (Expr item : select.items()) {
      if (item instanceof Expr.Star star) {
        // Any other qualifier names a struct.
        Refusal.unless(
            star.isPlain()
                && star.alias().isEmpty()
                && (star.qualifier().isEmpty()
                    || RowScope.isSame(star.qualifier(), select.from().label())),
            UNKNOWN);
        names.addAll(namesOf(select.from()));
      } else {
        names.add(
            item.alias().isEmpty() && item instanceof Expr.Column column
                ? column.path().getLast()
                : item.alias());
      }
    }
    return names;
  }

  private static List<String> rename(List<String> names, List<String> aliases) {
    return Stream.concat(aliases.stream(), names.stream().skip(aliases.size())).toList();
  }
}
