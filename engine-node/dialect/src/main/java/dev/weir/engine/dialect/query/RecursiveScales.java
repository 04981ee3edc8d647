package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives the decimals of a star that starts a recursion 18 decimal places, which leaves 20 integer
 * digits. A wider type is retained if the step cannot add decimal places to any column of that
 * type.
 */
final class RecursiveScales {
  private static final String CHANGED = "_pg_changed_types";

  private final Translation translation;
  private final CaseConflicts conflicts;
  private final Query.Select anchor;

  RecursiveScales(Translation translation, CaseConflicts conflicts, Query.Select anchor) {
    this.translation = translation;
    this.conflicts = conflicts;
    this.anchor = anchor;
  }

  /** Converts the rewritten anchor. */
  Fragment convert(Fragment rows) {
    if (!(anchor.parent() instanceof Query.Recursive recursion
        && recursion.parent() instanceof Query.Cte cte
        && recursion.step() instanceof Query.Select step
        && step.items().stream().noneMatch(SelectRules::expands)
        && step.ctes().isEmpty()
        && anchor.ctes().isEmpty()
        && conflicts.isEmpty())) {
      return rows.selectEach("pg_op_unbounded");
    }
    List<Fragment> types = new ArrayList<>();
    for (int i = 0; i < step.items().size(); i++) {
      for (Expr term : listTerms(step.items().get(i)).toList()) {
        types.add(
            Fragment.call("pg_op_changed_type", Fragment.position(i), sample(term, step, cte)));
      }
    }
    // As a column, the tag is bound once, rather than for each column of the star.
    Fragment tag = Fragment.call("pg_op_tag", Fragment.call("list_value", types).cast(Types.TEXT));
    Fragment columns = Fragment.star("").withExcluded(List.of(CHANGED)).asColumns();
    Fragment converted = Fragment.call("pg_op_anchor", columns, Fragment.column(List.of(CHANGED)));
    return rows.selectItems(List.of(Fragment.star(""), tag.withAlias(CHANGED)), cte.columnAliases())
        .selectItems(List.of(converted), List.of());
  }

  /** Returns the parts of a value whose largest scale is its scale. */
  private static Stream<Expr> listTerms(Expr value) {
    if (isInteger(value)) {
      return Stream.empty();
    }
    return value instanceof Expr.Call call
            && (call.name().matches("[-+]")
                || (call.name().equals("*")
                    && call.arguments().stream().anyMatch(RecursiveScales::isInteger)))
        ? call.arguments().stream().flatMap(RecursiveScales::listTerms)
        : Stream.of(value);
  }

  private static boolean isInteger(Expr value) {
    return value instanceof Expr.Literal literal && literal.text().matches("-?\\d+");
  }

  /** Returns an expression over the anchor's columns with a term's type; NULL if it is unknown. */
  private Fragment sample(Expr term, Query.Select step, Query.Cte cte) {
    if (term instanceof Expr.Cast cast && cast.type().name().equals("DECIMAL")) {
      int digits = Types.parameter(cast.type(), 0, 0);
      int scale = Types.parameter(cast.type(), 1, 0);
      return digits > scale && digits <= Types.DIGITS_MAX
          ? Fragment.NULL.cast(Fragment.type("DECIMAL", digits, scale))
          : Fragment.NULL;
    }
    return term instanceof Expr.Column column && isOfAnchor(column, step, cte)
        ? Fragment.column(List.of(column.path().getLast()))
        : Fragment.NULL;
  }

  /** Returns whether a name means a column of the recursion, or of the table that starts it. */
  private boolean isOfAnchor(Expr.Column column, Query.Select step, Query.Cte cte) {
    List<String> path = column.path();
    String name = path.getLast();
    List<FromItem> sources =
        listSources(step.from())
            .filter(item -> path.size() == 1 || item.label().equalsIgnoreCase(path.getFirst()))
            .toList();
    boolean mayBeOther =
        ExpressionRules.isValueFunction(column, translation)
            || sources.stream().anyMatch(item -> item.label().equalsIgnoreCase(name))
            || step.items().stream()
                .anyMatch(
                    item ->
                        item.alias().equalsIgnoreCase(name)
                            && listTerms(item).noneMatch(term -> term == column));
    return (path.size() == 2 || (path.size() == 1 && !mayBeOther))
        && !sources.isEmpty()
        && sources.stream().allMatch(item -> hasAnchorColumns(item, cte));
  }

  private boolean hasAnchorColumns(FromItem item, Query.Cte cte) {
    return item instanceof FromItem.Table table
        && isPlain(table)
        && (table.path().equals(List.of(cte.name()))
            || (cte.columnAliases().isEmpty()
                && table.path().equals(RecursiveStars.findTable(anchor, 0))
                && listSources(anchor.from()).allMatch(RecursiveScales::isPlain)));
  }

  private static boolean isPlain(FromItem item) {
    return item.columnAliases().isEmpty()
        && !(item instanceof FromItem.Table table && table.at() != null);
  }

  private static Stream<FromItem> listSources(FromItem item) {
    return item instanceof FromItem.Join join
        ? Stream.concat(listSources(join.left()), listSources(join.right()))
        : Stream.of(item);
  }
}
