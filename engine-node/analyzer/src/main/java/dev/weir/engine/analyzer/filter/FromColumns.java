package dev.weir.engine.analyzer.filter;

import dev.weir.engine.analyzer.filter.Expansion.Place;
import dev.weir.engine.analyzer.filter.Expansion.Reference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSource;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Attributes column names to the items of a FROM clause, as far as the syntax and the catalog
 * determine them. Not thread-safe.
 */
final class FromColumns {
  private final Map<Place, Optional<List<String>>> known = new HashMap<>();

  /**
   * A column of a FROM item that a join compares for equality with a column of another item.
   *
   * @param item null if the column's item is unknown
   * @param other the item of {@code otherColumn}; null if it is unknown
   */
  record Link(
      @Nullable FromItem item, String column, @Nullable FromItem other, String otherColumn) {}

  /** Lists the items of a FROM clause or of one side of a join, with joins flattened. */
  static List<FromItem> items(FromItem from) {
    List<FromItem> items = new ArrayList<>();
    from.walk(
        node -> {
          if (node instanceof FromItem item && !(node instanceof FromItem.Join)) {
            items.add(item);
          }
          return node instanceof FromItem.Join;
        });
    return items;
  }

  static boolean contains(List<FromItem> items, @Nullable FromItem item) {
    return items.stream().anyMatch(each -> each == item);
  }

  /** Lists the nodes of a type in an expression, outside its subqueries. */
  static <T extends Expr> List<T> find(@Nullable Node root, Class<T> type) {
    List<T> found = new ArrayList<>();
    if (root != null) {
      root.walk(
          node -> {
            if (type.isInstance(node)) {
              found.add(type.cast(node));
            }
            return !(node instanceof Query);
          });
    }
    return found;
  }

  /** Splits a condition at AND. */
  static List<Expr> conjuncts(@Nullable Expr condition) {
    return condition instanceof Expr.Operation and && and.operator() == Operator.AND
        ? and.operands().stream().flatMap(operand -> conjuncts(operand).stream()).toList()
        : Stream.ofNullable(condition).toList();
  }

  /** Returns the item that has a column; null if it is none of them, or unknown. */
  @Nullable FromItem owner(Expansion in, List<FromItem> items, Expr.Column column) {
    List<String> path = column.path();
    List<String> qualifiers = path.subList(0, path.size() - 1);
    return items.stream()
        .filter(item -> containsName(qualifiers, item.label()))
        .findFirst()
        .orElseGet(() -> owner(in, items, path.getFirst()));
  }

  private @Nullable FromItem owner(Expansion in, List<FromItem> items, String column) {
    return items.stream()
        .filter(item -> containsName(names(in, item).orElse(List.of()), column))
        .findFirst()
        .orElse(null);
  }

  /** Returns the columns of USING or NATURAL; empty if those of NATURAL are unknown. */
  Optional<List<String>> merged(Expansion in, FromItem.Join join) {
    return join.pairing() != FromItem.Pairing.NATURAL
        ? Optional.of(join.using())
        : names(in, items(join.left()))
            .flatMap(
                left ->
                    names(in, items(join.right()))
                        .map(
                            right ->
                                right.stream()
                                    .filter(name -> !name.isEmpty() && containsName(left, name))
                                    .toList()));
  }

  /** Lists the equalities of a join, each from both sides. */
  List<Link> links(Expansion in, FromItem.Join join) {
    List<Link> links = links(in, items(join), join.condition());
    for (String name : merged(in, join).orElse(List.of())) {
      FromItem left = owner(in, items(join.left()), name);
      FromItem right = owner(in, items(join.right()), name);
      links.add(new Link(left, name, right, name));
      links.add(new Link(right, name, left, name));
    }
    return links;
  }

  /** Lists the equalities between different items in a condition, each from both sides. */
  List<Link> links(Expansion in, List<FromItem> items, @Nullable Expr condition) {
    List<Link> links = new ArrayList<>();
    for (Expr conjunct : conjuncts(condition)) {
      if (conjunct instanceof Expr.Operation test
          && (test.operator() == Operator.EQUAL || test.operator() == Operator.NOT_DISTINCT_FROM)) {
        List<Expr.Column> left = find(test.operands().getFirst(), Expr.Column.class);
        List<Expr.Column> right = find(test.operands().getLast(), Expr.Column.class);
        if (left.size() == 1 && right.size() == 1) {
          FromItem first = owner(in, items, left.getFirst());
          FromItem second = owner(in, items, right.getFirst());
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
  boolean isKey(Expansion in, FromItem item, List<String> columns) {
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

  private boolean isKey(Expansion in, Query query, List<String> columns) {
    if (!(query instanceof Query.Select select) || Aggregates.summarizes(select)) {
      return false;
    }
    List<String> sources = new ArrayList<>();
    for (Expr item : select.items()) {
      if (item instanceof Expr.Star star && star.isPlain()) {
        sources.addAll(columns);
      } else if (item instanceof Expr.Column column && containsName(columns, resultName(item))) {
        sources.add(name(column));
      }
    }
    return isKey(in, select.from(), sources);
  }

  private Optional<List<String>> names(Expansion in, List<FromItem> items) {
    List<String> all = new ArrayList<>();
    for (FromItem item : items) {
      Optional<List<String>> names = names(in, item);
      if (names.isEmpty()) {
        return names;
      }
      all.addAll(names.get());
    }
    return Optional.of(all);
  }

  private Optional<List<String>> names(Expansion in, FromItem item) {
    Place place = new Place(in, item);
    Optional<List<String>> names = known.get(place);
    if (!known.containsKey(place)) {
      names = renamed(namesBeforeAliases(in, item), item.columnAliases());
      known.put(place, names);
    }
    return names;
  }

  private Optional<List<String>> namesBeforeAliases(Expansion in, FromItem item) {
    Reference reference = in.reference(item);
    if (item instanceof FromItem.Subquery subquery) {
      return resultNames(in, subquery.query());
    } else if (reference != null && reference.relation() != null) {
      return Optional.of(reference.relation().columns()).filter(names -> !names.isEmpty());
    } else if (reference != null && reference.target() != null) {
      return renamed(
          resultNames(reference.target(), reference.target().query()),
          reference.node().findCte().columnAliases());
    }
    return Optional.empty();
  }

  private Optional<List<String>> resultNames(Expansion in, Query query) {
    if (query instanceof Query.SetOperation operation && !operation.byName()) {
      return resultNames(in, operation.operands().getFirst());
    }
    if (!(query instanceof Query.Select select)) {
      return Optional.empty();
    }
    List<String> all = new ArrayList<>();
    for (Expr item : select.items()) {
      Optional<List<String>> names =
          item instanceof Expr.Star star
              ? names(in, itemsOf(star, select)).filter(found -> star.isPlain() && !found.isEmpty())
              : Optional.of(List.of(resultName(item)));
      if (names.isEmpty()) {
        return names;
      }
      all.addAll(names.get());
    }
    return Optional.of(all);
  }

  private static List<FromItem> itemsOf(Expr.Star star, Query.Select select) {
    return items(select.from()).stream()
        .filter(
            item -> star.qualifier().isEmpty() || star.qualifier().equalsIgnoreCase(item.label()))
        .toList();
  }

  private static Optional<List<String>> renamed(
      Optional<List<String>> names, List<String> aliases) {
    return names.map(
        found -> Stream.concat(aliases.stream(), found.stream().skip(aliases.size())).toList());
  }

  private static String resultName(Expr item) {
    return item.alias().isEmpty() && item instanceof Expr.Column column
        ? name(column)
        : item.alias();
  }

  static String name(Expr.Column column) {
    return column.path().getLast();
  }

  static boolean containsName(List<String> names, String name) {
    return names.stream().anyMatch(name::equalsIgnoreCase);
  }
}
