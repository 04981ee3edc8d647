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
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Traces the columns of a statement's queries and FROM items to their {@link DecimalDigits}. Not
 * thread-safe.
 */
final class DecimalColumns {
  /** Bounds the recursion through a chain of views, CTEs or calls. */
  private static final int DEPTH_MAX = 200;

  record Column(String name, DecimalDigits digits) {}

  private final Map<Node, ResolvedRelation> relations;
  private final ComparedValues values;

  /** Stands for any number of columns that cannot be traced, such as those of a table function. */
  private final Column untraced;

  private final Map<Node, List<Column>> traced = new IdentityHashMap<>();
  private int depth;

  /** Creates a tracer that assumes {@code untraced} for a column whose source it cannot find. */
  DecimalColumns(
      Map<Node, ResolvedRelation> relations, ComparedValues values, DecimalDigits untraced) {
    this.relations = relations;
    this.values = values;
    this.untraced = new Column("*", untraced);
  }

  DecimalDigits untraced() {
    return untraced.digits();
  }

  /** Returns whether an estimate errs towards more digits, or else counts only declared ones. */
  boolean assumesDigits() {
    return !untraced().equals(DecimalDigits.NONE);
  }

  DecimalDigits estimate(Expr value) {
    return DecimalDigits.estimate(value, values, this);
  }

  /** Returns the digits of the common type of values. */
  DecimalDigits estimate(List<Expr> branches) {
    if (depth == DEPTH_MAX || !values.spend(branches.size())) {
      return untraced();
    }
    depth++;
    DecimalDigits common = DecimalDigits.NONE;
    for (Expr branch : branches) {
      common = common.max(estimate(branch));
    }
    depth--;
    return common;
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

  DecimalDigits find(Expr.Positional column) {
    List<Column> row =
        ComparedValues.findSelect(column) instanceof Query.Select select
            ? list(select.from())
            : List.of();
    return row.contains(untraced) || column.position() < 1 || column.position() > row.size()
        ? untraced()
        : row.get(column.position() - 1).digits();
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

  /**
   * Returns the columns of a query, FROM item or struct constructor; never empty. They are untraced
   * beyond the limits of depth and steps.
   */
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

  /** Returns, for each name of USING or NATURAL JOIN, the columns of both operands. */
  List<List<Column>> pair(FromItem.Join join) {
    Set<String> shared = listShared(join);
    Map<String, List<Column>> named = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (FromItem operand :
        shared.isEmpty() ? List.<FromItem>of() : List.of(join.left(), join.right())) {
      list(operand).stream()
          .filter(column -> shared.contains(column.name()) && !column.equals(untraced))
          .forEach(
              column -> named.computeIfAbsent(column.name(), _ -> new ArrayList<>()).add(column));
    }
    return List.copyOf(named.values());
  }

  /** Pairs the columns of rows by position. A fully traced row determines their number. */
  List<List<Column>> pair(List<List<Column>> rows) {
    int width =
        rows.stream()
            .filter(row -> !row.contains(untraced))
            .mapToInt(List::size)
            .max()
            .orElseGet(() -> rows.stream().mapToInt(List::size).max().orElse(0));
    List<List<Column>> fitted = rows.stream().map(row -> pad(trim(row, width), width)).toList();
    return IntStream.range(0, width)
        .mapToObj(index -> fitted.stream().map(row -> row.get(index)).toList())
        .toList();
  }

  private List<Column> trim(List<Column> row, int width) {
    List<Column> trimmed = new ArrayList<>(row);
    while (trimmed.size() > width && trimmed.contains(untraced)) {
      trimmed.remove(untraced);
    }
    return trimmed;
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
          case FromItem.Values list -> listValues(list);
          case FromItem.Table table when table.findCte() instanceof Query.Cte cte ->
              rename(list(cte.query()), cte.columnAliases());
          case FromItem.Table table when relations.get(table) instanceof ResolvedRelation stored ->
              listStored(stored);
          case FromItem.Join join -> listJoined(join);
          case Expr.Call struct -> listRow(struct.arguments());
          default -> List.of(untraced);
        };
    return node instanceof FromItem item ? rename(columns, item.columnAliases()) : columns;
  }

  private List<Column> listValues(FromItem.Values list) {
    List<Column> columns = combine(pair(list.rows().stream().map(this::listRow).toList()));
    return rename(columns, IntStream.range(0, columns.size()).mapToObj(i -> "col" + i).toList());
  }

  /** Returns the columns of a join in DuckDB's order: a shared one has its left position. */
  private List<Column> listJoined(FromItem.Join join) {
    List<Column> left = list(join.left());
    if (join.type() == FromItem.JoinType.SEMI || join.type() == FromItem.JoinType.ANTI) {
      return left;
    }
    Set<String> shared = listShared(join);
    List<Column> columns = new ArrayList<>(left);
    for (Column right : list(join.right())) {
      if (shared.contains(right.name()) && !right.equals(untraced)) {
        columns.replaceAll(
            each ->
                each.name().equalsIgnoreCase(right.name())
                    ? new Column(each.name(), each.digits().max(right.digits()))
                    : each);
      } else {
        columns.add(right);
      }
    }
    return columns;
  }

  /** Returns the names of USING, or all names of the left operand of NATURAL JOIN. */
  private Set<String> listShared(FromItem.Join join) {
    Set<String> shared = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    shared.addAll(join.using());
    if (join.pairing() == FromItem.Pairing.NATURAL) {
      list(join.left()).forEach(column -> shared.add(column.name()));
    }
    return shared;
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
        && !call.arguments().isEmpty()
        && call.arguments().getFirst() instanceof Expr.Star star
        && star.columns()) {
      return expandStar(star).stream()
          .map(each -> new Column(each.name(), each.digits().after(call)))
          .toList();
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
        || !values.spend(0)
        || !(ComparedValues.findSelect(star) instanceof Query.Select select)) {
      return List.of(untraced);
    }
    Stream<FromItem> items =
        star.qualifier().isEmpty()
            ? Stream.of(select.from())
            : listItems(select.from()).filter(item -> matches(item, star.qualifier()));
    List<Column> columns = new ArrayList<>();
    for (Column column : items.flatMap(item -> list(item).stream()).toList()) {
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
    return columns.isEmpty() || !values.spend(columns.size()) ? List.of(untraced) : columns;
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
}
