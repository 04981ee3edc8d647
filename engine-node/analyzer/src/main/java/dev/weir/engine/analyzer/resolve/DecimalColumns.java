package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSource;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Traces the columns of a statement's queries and FROM items to their {@link DecimalDigits}. Not
 * thread-safe.
 */
final class DecimalColumns {
  /** Bounds the recursion through a chain of views or CTEs. */
  private static final int DEPTH_MAX = 200;

  record Column(String name, DecimalDigits digits) {}

  private final Resolution resolution;
  private final ComparedValues values;

  /** Stands for any number of columns that cannot be traced, such as those of a table function. */
  private final Column untraced;

  private final Map<Node, List<Column>> traced = new IdentityHashMap<>();
  private int depth;

  /** Creates a tracer that assumes {@code untraced} for a column whose source it cannot find. */
  DecimalColumns(Resolution resolution, ComparedValues values, DecimalDigits untraced) {
    this.resolution = resolution;
    this.values = values;
    this.untraced = new Column("*", untraced);
  }

  DecimalDigits untraced() {
    return untraced.digits();
  }

  DecimalDigits estimate(Expr value) {
    return DecimalDigits.estimate(value, values, this);
  }

  /** Returns the digits of the column that a name refers to, searching from its SELECT outwards. */
  DecimalDigits find(Expr.Column column) {
    List<String> path = column.path();
    String qualifier = path.size() == 1 ? "" : path.get(path.size() - 2);
    Set<Node> ancestors = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Node inner = column; inner.parent() instanceof Node outer; inner = outer) {
      ancestors.add(inner);
      if (outer instanceof Query.Select select && !(inner instanceof Query.Cte)) {
        List<Column> visible =
            listItems(select.from())
                .takeWhile(item -> !ancestors.contains(item))
                .filter(item -> matches(item, qualifier))
                .flatMap(item -> list(item).stream())
                .toList();
        Optional<DecimalDigits> found =
            visible.stream()
                .filter(each -> each.name().equalsIgnoreCase(path.getLast()))
                .map(Column::digits)
                .reduce(DecimalDigits::max);
        if (found.isPresent() || visible.contains(untraced)) {
          return found.orElse(untraced());
        }
      }
    }
    return qualifier.isEmpty() ? untraced() : findField(column);
  }

  /** Traces a field by its name to the struct constructors, which a MERGE is composed of. */
  private DecimalDigits findField(Expr.Column field) {
    return values.listInputs(field).stream()
        .map(Node::parent)
        .filter(parent -> parent instanceof Expr.Call call && call.name().equals("struct_pack"))
        .flatMap(struct -> list(struct).stream())
        .filter(each -> each.name().equalsIgnoreCase(field.path().getLast()))
        .map(Column::digits)
        .reduce(DecimalDigits::max)
        .orElse(untraced());
  }

  /** Returns the columns of a query, FROM item or struct constructor; never empty. */
  List<Column> list(Node node) {
    List<Column> known = traced.get(node);
    if (known != null || depth == DEPTH_MAX) {
      return known == null ? List.of(untraced) : known;
    }
    // Ends a cycle.
    traced.put(node, List.of(untraced));
    depth++;
    List<Column> columns = trace(node);
    depth--;
    if (!columns.isEmpty() && values.spend(columns.size())) {
      traced.put(node, columns);
    }
    return list(node);
  }

  /** Returns the columns of a select list or row, with stars expanded. */
  List<Column> listRow(List<Expr> items) {
    return items.stream().flatMap(item -> expand(item).stream()).toList();
  }

  /** Returns, for each column of a set operation, the columns of the operands that it combines. */
  List<List<Column>> pair(Query.SetOperation set) {
    List<List<Column>> rows = set.operands().stream().map(this::list).toList();
    if (!set.byName()) {
      return pair(rows);
    }
    Map<String, List<Column>> named = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    List<List<Column>> groups = new ArrayList<>();
    for (Column column : rows.stream().flatMap(List::stream).toList()) {
      List<Column> group = named.computeIfAbsent(column.name(), _ -> new ArrayList<>());
      if (group.isEmpty()) {
        groups.add(group);
      }
      group.add(column);
    }
    return groups;
  }

  /** Pairs the columns of rows by position. */
  List<List<Column>> pair(List<List<Column>> rows) {
    int width = rows.stream().mapToInt(List::size).max().orElse(0);
    List<List<Column>> padded = rows.stream().map(row -> pad(row, width)).toList();
    return IntStream.range(0, width)
        .mapToObj(index -> padded.stream().map(row -> row.get(index)).toList())
        .toList();
  }

  private List<Column> pad(List<Column> row, int width) {
    List<Column> padded = new ArrayList<>(row);
    int at = row.contains(untraced) ? row.indexOf(untraced) : row.size();
    padded.addAll(at, Collections.nCopies(Math.max(width - row.size(), 0), untraced));
    return padded;
  }

  private List<Column> trace(Node node) {
    List<Column> columns =
        switch (node) {
          case Query.Select select -> listRow(select.items());
          case Query.SetOperation set -> combine(pair(set));
          case Query.Recursive recursive -> list(recursive.anchor());
          case FromItem.Subquery subquery -> list(subquery.query());
          case FromItem.Values list ->
              combine(pair(list.rows().stream().map(this::listRow).toList()));
          case FromItem.Table table when table.findCte() instanceof Query.Cte cte ->
              rename(list(cte.query()), cte.columnAliases());
          case FromItem.Table table -> listStored(table.path());
          case Expr.Call struct -> listRow(struct.arguments());
          default -> List.of(untraced);
        };
    return node instanceof FromItem item ? rename(columns, item.columnAliases()) : columns;
  }

  /** Returns the columns of a table or view, unless several with the name differ. */
  private List<Column> listStored(List<String> path) {
    List<List<Column>> candidates =
        resolution.relations().values().stream()
            .filter(relation -> relation.name().name().equalsIgnoreCase(path.getLast()))
            .filter(
                relation ->
                    path.size() == 1
                        || relation.name().namespace().equalsIgnoreCase(path.get(path.size() - 2)))
            .map(this::listStored)
            .distinct()
            .toList();
    return candidates.size() == 1 ? candidates.getFirst() : List.of(untraced);
  }

  private List<Column> listStored(ResolvedRelation relation) {
    return switch (relation) {
      case ResolvedSource table ->
          table.schema().columns().stream()
              .map(field -> new Column(field.name(), DecimalDigits.of(field.type())))
              .toList();
      case ResolvedView view -> rename(list(view.definition().statement().root()), view.columns());
      default -> List.of(untraced);
    };
  }

  private List<Column> expand(Expr item) {
    if (item instanceof Expr.Star star) {
      return expandStar(star);
    }
    if (item instanceof Expr.Call call
        && call.arguments().size() == 1
        && call.arguments().getFirst() instanceof Expr.Star star
        && star.columns()) {
      return expandStar(star);
    }
    String name =
        item.alias().isEmpty() && item instanceof Expr.Column column
            ? column.path().getLast()
            : item.alias();
    return List.of(new Column(name, estimate(item)));
  }

  private List<Column> expandStar(Expr.Star star) {
    if (star.selector() != null
        || star.excludesQualified()
        || !(ComparedValues.findSelect(star) instanceof Query.Select select)
        || (star.qualifier().isEmpty() && mergesColumns(select.from()))) {
      return List.of(untraced);
    }
    List<Column> columns = new ArrayList<>();
    for (FromItem item : listItems(select.from()).toList()) {
      for (Column column : matches(item, star.qualifier()) ? list(item) : List.<Column>of()) {
        String key = column.name().toLowerCase(Locale.ROOT);
        if (!star.excluded().contains(key)) {
          columns.add(
              new Column(
                  star.renamed().getOrDefault(key, column.name()),
                  star.replaced().get(key) instanceof Expr value
                      ? estimate(value)
                      : column.digits()));
        }
      }
    }
    return columns.isEmpty() ? List.of(untraced) : columns;
  }

  private List<Column> rename(List<Column> columns, List<String> names) {
    List<Column> renamed = pad(columns, names.size());
    for (int i = 0; i < names.size(); i++) {
      renamed.set(i, new Column(names.get(i), renamed.get(i).digits()));
    }
    if (columns.contains(untraced) && !renamed.contains(untraced)) {
      renamed.add(untraced);
    }
    return renamed;
  }

  private static List<Column> combine(List<List<Column>> groups) {
    return groups.stream()
        .map(
            group ->
                new Column(
                    group.getFirst().name(),
                    group.stream()
                        .map(Column::digits)
                        .reduce(DecimalDigits.NONE, DecimalDigits::max)))
        .toList();
  }

  private static boolean matches(FromItem item, String qualifier) {
    return qualifier.isEmpty() || item.label().equalsIgnoreCase(qualifier);
  }

  /** Returns the items of a FROM clause from left to right, without its joins. */
  private static Stream<FromItem> listItems(FromItem from) {
    return switch (from) {
      case FromItem.Join join ->
          Stream.of(join.left(), join.right()).flatMap(DecimalColumns::listItems);
      case FromItem.Empty _ -> Stream.empty();
      default -> Stream.of(from);
    };
  }

  private static boolean mergesColumns(FromItem from) {
    return from instanceof FromItem.Join join
        && (!join.using().isEmpty()
            || join.pairing() == FromItem.Pairing.NATURAL
            || mergesColumns(join.left())
            || mergesColumns(join.right()));
  }
}
