package dev.weir.engine.analyzer.filter;

import dev.weir.engine.analyzer.filter.Expansion.Reference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSource;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the columns that joins compare, and whether they are keys. Stateless. */
final class JoinColumns {
  private JoinColumns() {}

  /**
   * A column of a FROM item that a join compares for equality with a column of another item.
   *
   * @param item null if the column's item is unknown
   * @param other the item of {@code otherColumn}; null if it is unknown
   */
  record Link(
      @Nullable FromItem item, String column, @Nullable FromItem other, String otherColumn) {}

  /** Lists the equalities of a join, each from both sides. */
  static List<Link> links(Expansion in, FromItem.Join join) {
    List<Link> links = links(in, join.leaves(), join.condition());
    for (String name : in.scopes().listMerged(join).orElse(List.of())) {
      FromItem left = in.scopes().findOwner(join.left().leaves(), List.of(name));
      FromItem right = in.scopes().findOwner(join.right().leaves(), List.of(name));
      links.add(new Link(left, name, right, name));
      links.add(new Link(right, name, left, name));
    }
    return links;
  }

  /** Lists the equalities between different items in a condition, each from both sides. */
  static List<Link> links(Expansion in, List<FromItem> items, @Nullable Expr condition) {
    List<Link> links = new ArrayList<>();
    for (Expr conjunct : Expr.conjuncts(condition)) {
      if (conjunct instanceof Expr.Operation test
          && (test.operator() == Operator.EQUAL || test.operator() == Operator.NOT_DISTINCT_FROM)) {
        List<Expr.Column> left = Expr.findOwn(test.operands().getFirst(), Expr.Column.class);
        List<Expr.Column> right = Expr.findOwn(test.operands().getLast(), Expr.Column.class);
        if (left.size() == 1 && right.size() == 1) {
          FromItem first = in.scopes().findOwner(items, left.getFirst().path());
          FromItem second = in.scopes().findOwner(items, right.getFirst().path());
          if (first != second) {
            links.add(new Link(first, name(left.getFirst()), second, name(right.getFirst())));
            links.add(new Link(second, name(right.getFirst()), first, name(left.getFirst())));
          }
        }
      }
    }
    return links;
  }

  /** Returns whether columns of an item include the primary key of the only table behind it. */
  static boolean isKey(Expansion in, FromItem item, List<String> columns) {
    Reference reference = in.reference(item);
    if (columns.isEmpty() || !item.columnAliases().isEmpty()) {
      return false;
    } else if (item instanceof FromItem.Subquery subquery) {
      return isKey(in, subquery.query(), columns);
    } else if (reference != null && reference.relation() instanceof ResolvedSource table) {
      Set<String> key = table.schema().identifierFieldNames();
      return !key.isEmpty() && key.stream().allMatch(name -> containsName(columns, name));
    }
    Expansion target = reference == null ? null : reference.target();
    return target != null && isKey(target, target.query(), columns);
  }

  private static boolean isKey(Expansion in, Query query, List<String> columns) {
    if (!(query instanceof Query.Select select) || Aggregates.summarizes(select)) {
      return false;
    }
    List<String> sources = new ArrayList<>();
    for (Expr item : select.items()) {
      if (item instanceof Expr.Star star && star.isPlain()) {
        sources.addAll(columns);
      } else if (item instanceof Expr.Column column && containsName(columns, item.resultName())) {
        sources.add(name(column));
      }
    }
    return isKey(in, select.from(), sources);
  }

  static String name(Expr.Column column) {
    return column.path().getLast();
  }

  static boolean containsName(List<String> names, String name) {
    return names.stream().anyMatch(name::equalsIgnoreCase);
  }
}
