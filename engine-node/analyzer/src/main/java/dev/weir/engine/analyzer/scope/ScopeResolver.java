package dev.weir.engine.analyzer.scope;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.scope.Scope.Column;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the columns of the queries and FROM items in the text of one statement or view. Columns
 * that the syntax and the catalog do not determine are unknown, never guessed. Not thread-safe.
 */
public final class ScopeResolver {
  /** Bounds the recursion through subqueries, joins and common table expressions. */
  private static final int DEPTH_MAX = 200;

  /** Bounds the columns of all scopes together. Stars can double them at each step of a query. */
  private static final int COLUMNS_MAX = 2_000_000;

  private final Function<Node, @Nullable ResolvedRelation> relations;
  private final Map<Node, Optional<Scope<Source>>> scopes = new IdentityHashMap<>();
  private int depth;
  private int columnsLeft = COLUMNS_MAX;

  private ScopeResolver(Function<Node, @Nullable ResolvedRelation> relations) {
    this.relations = relations;
  }

  public static ScopeResolver of(
      ParsedStatement statement, String namespace, Resolution resolution) {
    return of(
        statement, resolution, table -> resolution.key(table, namespace, resolution.defaultPin()));
  }

  public static ScopeResolver of(ResolvedView view, Resolution resolution) {
    return of(view.definition().statement(), resolution, table -> resolution.key(table, view));
  }

  private static ScopeResolver of(
      ParsedStatement text, Resolution resolution, Function<TableReference, RelationKey> keys) {
    return new ScopeResolver(
        node ->
            text.tables().get(node) instanceof TableReference table
                ? resolution.relations().get(keys.apply(table))
                : null);
  }

  /** Returns a resolver to which the columns of all tables and views are unknown. */
  public static ScopeResolver withoutCatalog() {
    return new ScopeResolver(_ -> null);
  }

  /** Returns the relation that a table name or a macro call reads; null for any other node. */
  public @Nullable ResolvedRelation findRelation(Node node) {
    return relations.apply(node);
  }

  /** Returns the columns of a query, CTE or FROM item; empty if they are unknown. */
  public Optional<Scope<Source>> resolve(Node node) {
    if (!scopes.containsKey(node) && depth < DEPTH_MAX && columnsLeft > 0) {
      depth++;
      Optional<Scope<Source>> scope = read(node);
      depth--;
      scope.ifPresent(found -> columnsLeft -= found.columns().size());
      scopes.put(node, scope);
    }
    return scopes.getOrDefault(node, Optional.empty());
  }

  /** Returns the names of USING or NATURAL; empty if those of NATURAL are unknown. */
  public Optional<List<String>> listMerged(FromItem.Join join) {
    return join.pairing() == FromItem.Pairing.NATURAL
        ? resolve(join.left()).flatMap(left -> resolve(join.right()).map(left::listShared))
        : Optional.of(join.using());
  }

  /** Returns the first item that a dotted name refers to; null if it is none, or unknown. */
  public @Nullable FromItem findOwner(List<FromItem> items, List<String> path) {
    List<String> qualifiers = path.subList(0, path.size() - 1);
    return items.stream()
        .filter(item -> qualifiers.stream().anyMatch(name -> Scope.isSame(name, item.label())))
        .findFirst()
        .or(() -> items.stream().filter(item -> hasColumn(item, path.getFirst())).findFirst())
        .orElse(null);
  }

  private boolean hasColumn(FromItem item, String name) {
    return resolve(item).filter(scope -> !scope.find("", name).isEmpty()).isPresent();
  }

  private Optional<Scope<Source>> read(Node node) {
    if (node instanceof Query query) {
      // In their order, a chain of definitions needs no deep recursion.
      query.ctes().forEach(this::resolve);
    }
    Optional<Scope<Source>> scope =
        switch (node) {
          case Query.Select select -> readSelect(select);
          case Query.SetOperation operation -> readSetOperation(operation);
          case Query.Cte cte ->
              resolve(cte.query()).map(all -> all.rename("", cte.columnAliases()));
          case FromItem.Join join -> readJoin(join);
          case FromItem.Table table when table.findCte() instanceof Query.Cte cte -> resolve(cte);
          case FromItem.Table table -> readRelation(table);
          case FromItem.Subquery subquery -> resolve(subquery.query());
          case FromItem.Values values -> readValues(values);
          case FromItem.TableFunction function -> readFunction(function);
          case FromItem.Empty _ -> Optional.of(new Scope<>(List.of()));
          default -> Optional.empty();
        };
    return node instanceof FromItem item && !(item instanceof FromItem.Join)
        ? scope.map(all -> all.rename(item.label(), item.columnAliases()))
        : scope;
  }

  private Optional<Scope<Source>> readRelation(FromItem.Table table) {
    ResolvedRelation relation = findRelation(table);
    return relation == null
        ? Optional.empty()
        : scopeOf(
            relation.columns().stream()
                .map(name -> new Column<Source>(name, new Source.Stored(relation, name)))
                .toList());
  }

  private static Optional<Scope<Source>> readValues(FromItem.Values values) {
    List<List<Expr>> rows = values.rows();
    int width = rows.getFirst().size();
    if (rows.stream().anyMatch(row -> row.size() != width)) {
      return Optional.empty();
    }
    return scopeOf(
        IntStream.range(0, width)
            .mapToObj(
                i ->
                    new Column<>(
                        "col" + i,
                        combine(
                            rows.stream()
                                .<Source>map(row -> new Source.Computed(row.get(i)))
                                .toList())))
            .toList());
  }

  private static Optional<Scope<Source>> readFunction(FromItem.TableFunction function) {
    Expr.Call call = function.call();
    String name =
        switch (call.name()) {
          case "numbers", "numbers_mt" -> "number";
          // As in PostgreSQL, the alias of these functions also names their column.
          case "generate_series", "range", "unnest" ->
              function.alias().isEmpty() ? call.name() : function.alias();
          default -> null;
        };
    return name == null || function.withOrdinality()
        ? Optional.empty()
        : scopeOf(List.of(new Column<>(name, new Source.Computed(call))));
  }

  private Optional<Scope<Source>> readJoin(FromItem.Join join) {
    Optional<Scope<Source>> left = resolve(join.left());
    if (left.isEmpty()
        || join.type() == FromItem.JoinType.SEMI
        || join.type() == FromItem.JoinType.ANTI) {
      return left;
    }
    BinaryOperator<Source> merge =
        (first, second) ->
            switch (join.type()) {
              case INNER, LEFT -> first;
              case RIGHT -> second;
              default -> combine(List.of(first, second));
            };
    return resolve(join.right())
        .flatMap(right -> left.get().join(right, listMerged(join).orElseThrow(), merge));
  }

  private Optional<Scope<Source>> readSelect(Query.Select select) {
    List<Column<Source>> columns = new ArrayList<>();
    for (Expr item : select.items()) {
      List<Column<Source>> added =
          item instanceof Expr.Star star ? expand(star, select.from()) : readItem(item);
      if (added.isEmpty() || columns.size() > columnsLeft) {
        return Optional.empty();
      }
      columns.addAll(added);
    }
    return scopeOf(columns);
  }

  /** Returns nothing if a star within the item repeats it for several columns. */
  private static List<Column<Source>> readItem(Expr item) {
    return Expr.findOwn(item, Expr.Star.class).isEmpty()
        ? List.of(new Column<>(item.resultName(), new Source.Computed(item)))
        : List.of();
  }

  /** Returns nothing if the columns are unknown, such as the fields of a struct. */
  private List<Column<Source>> expand(Expr.Star star, FromItem from) {
    if (star.columns()
        || star.selector() != null
        || star.excludesQualified()
        || !star.alias().isEmpty()) {
      return List.of();
    }
    String qualifier = star.qualifier();
    List<FromItem> items =
        qualifier.isEmpty()
            ? List.of(from)
            : from.leaves().stream().filter(item -> Scope.isSame(item.label(), qualifier)).toList();
    List<Column<Source>> all =
        items.size() == 1
            ? resolve(items.getFirst()).map(scope -> scope.expand(qualifier)).orElse(List.of())
            : List.of();
    List<Column<Source>> columns = new ArrayList<>();
    for (Column<Source> column : all) {
      String key = column.name().toLowerCase(Locale.ROOT);
      if (!star.excluded().contains(key)) {
        columns.add(
            new Column<>(
                star.renamed().getOrDefault(key, column.name()),
                star.replaced().get(key) instanceof Expr value
                    ? new Source.Computed(value)
                    : column.value()));
      }
    }
    return columns;
  }

  private Optional<Scope<Source>> readSetOperation(Query.SetOperation operation) {
    Optional<Scope<Source>> first = resolve(operation.operands().getFirst());
    if (first.isEmpty() || !operation.union()) {
      // The other operands of EXCEPT and INTERSECT only filter rows.
      return first;
    }
    List<Column<Source>> named = new ArrayList<>(first.get().columns());
    List<List<Source>> branches = new ArrayList<>();
    named.forEach(_ -> branches.add(new ArrayList<>()));
    for (Query operand : operation.operands()) {
      List<Column<Source>> own = resolve(operand).map(Scope::columns).orElse(List.of());
      if (!operation.byName()) {
        for (int i = 0; i < named.size(); i++) {
          branches
              .get(i)
              .add(own.size() == named.size() ? own.get(i).value() : new Source.Unknown());
        }
      } else if (own.isEmpty()) {
        return Optional.empty();
      } else {
        own.forEach(column -> addByName(column, named, branches));
      }
    }
    return scopeOf(
        IntStream.range(0, named.size())
            .mapToObj(i -> new Column<>(named.get(i).name(), combine(branches.get(i))))
            .toList());
  }

  private static void addByName(
      Column<Source> column, List<Column<Source>> named, List<List<Source>> branches) {
    int index = 0;
    while (index < named.size() && !Scope.isSame(named.get(index).name(), column.name())) {
      index++;
    }
    if (index == named.size()) {
      named.add(column);
      branches.add(new ArrayList<>());
    }
    // DuckDB pairs the columns without an alias by their generated names.
    branches.get(index).add(column.name().isEmpty() ? new Source.Unknown() : column.value());
  }

  private static Source combine(List<Source> parts) {
    return parts.size() == 1 ? parts.getFirst() : new Source.Combined(parts);
  }

  private static Optional<Scope<Source>> scopeOf(List<Column<Source>> columns) {
    return columns.isEmpty() ? Optional.empty() : Optional.of(new Scope<>(columns));
  }
}
