package dev.weir.engine.analyzer.lineage;

import dev.weir.contracts.query.SourceColumn;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSchemaView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes column lineage: the table and view columns from which each result column of a query is
 * derived. Works on DuckDB's syntax tree and the resolved relations. Reports lineage as unknown
 * rather than guessing. Stateless between calls.
 */
final class ColumnSources {
  /** Maximum nesting depth of subqueries and joins. Deeper queries get no column lineage. */
  private static final int DEPTH_MAX = 200;

  /** Table functions that return a single column, mapped to that column's name. */
  private static final Map<String, String> ONE_COLUMN =
      Map.of(
          "generate_series", "generate_series",
          "numbers", "number",
          "numbers_mt", "number",
          "range", "range",
          "unnest", "unnest");

  private final ParsedStatement statement;
  private final Function<TableReference, @Nullable ResolvedRelation> relations;
  private final ExpressionLineage expressions = new ExpressionLineage(this::query);
  private final Map<Query.Cte, List<ScopeColumn>> ctes = new IdentityHashMap<>();
  private int depth;

  private ColumnSources(
      ParsedStatement statement, Function<TableReference, @Nullable ResolvedRelation> relations) {
    this.statement = statement;
    this.relations = relations;
  }

  /**
   * Returns the source columns of a query.
   *
   * @param relations resolves the statement's table references
   * @return the sources of each result column, in order; null if lineage cannot be determined with
   *     certainty
   */
  static @Nullable List<Set<SourceColumn>> of(
      ParsedStatement statement, Function<TableReference, @Nullable ResolvedRelation> relations) {
    try {
      return new ColumnSources(statement, relations)
          .query(statement.root(), Scope.EMPTY).stream()
              .map(column -> column.value().columns())
              .toList();
    } catch (UnknownLineageException e) {
      return null;
    }
  }

  private List<ScopeColumn> query(Query query, Scope scope) {
    enter();
    for (Query.Cte cte : query.ctes()) {
      ctes.put(cte, named(query(cte.query(), scope), "", cte.columnAliases()));
    }
    List<ScopeColumn> columns =
        switch (query) {
          case Query.Select select -> select(select, scope);
          case Query.SetOperation operation -> setOperation(operation, scope);
          case Query.Recursive _, Query.Other _ -> throw new UnknownLineageException();
        };
    depth--;
    return columns;
  }

  private void enter() {
    if (++depth > DEPTH_MAX) {
      throw new UnknownLineageException();
    }
  }

  private List<ScopeColumn> setOperation(Query.SetOperation operation, Scope scope) {
    List<List<ScopeColumn>> operands = new ArrayList<>();
    operation.operands().forEach(child -> operands.add(query(child, scope)));
    if (operands.isEmpty()) {
      throw new UnknownLineageException();
    }
    if (!operation.union()) {
      // In EXCEPT and INTERSECT, the other operands only filter rows and contribute no values.
      return operands.getFirst();
    }
    List<ScopeColumn> all = new ArrayList<>(operands.getFirst());
    for (List<ScopeColumn> operand : operands.subList(1, operands.size())) {
      if (!operation.byName() && operand.size() != all.size()) {
        throw new UnknownLineageException();
      }
      for (int i = 0; i < operand.size(); i++) {
        int at = operation.byName() ? indexOf(operand.get(i), all) : i;
        if (at < 0) {
          all.add(operand.get(i));
        } else {
          all.set(
              at,
              ScopeColumn.of(
                  all.get(at).name(), all.get(at).value().union(operand.get(i).value())));
        }
      }
    }
    return all;
  }

  private static int indexOf(ScopeColumn target, List<ScopeColumn> columns) {
    if (target.name() == null) {
      throw new UnknownLineageException();
    }
    return indexOf(target.name(), columns);
  }

  private static int indexOf(String name, List<ScopeColumn> columns) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).hasName(name) && !columns.get(i).merged()) {
        return i;
      }
    }
    return -1;
  }

  private List<ScopeColumn> select(Query.Select select, Scope scope) {
    Scope inside = scope.with(from(select.from(), scope));
    List<ScopeColumn> selected = new ArrayList<>();
    for (Expr item : select.items()) {
      if (item instanceof Expr.Star star) {
        selected.addAll(star(star, inside));
        continue;
      }
      ValueLineage value = expressions.read(item, inside);
      String alias = item.alias();
      String own = item instanceof Expr.Column column ? column.path().getLast() : null;
      selected.add(ScopeColumn.of(alias.isEmpty() ? own : alias, value));
      if (!alias.isEmpty()) {
        inside.aliases().putIfAbsent(alias.toLowerCase(Locale.ROOT), value);
      }
    }
    return selected;
  }

  private List<ScopeColumn> star(Expr.Star star, Scope inside) {
    if (star.columns() || star.selector() != null || star.excludesQualified()) {
      throw new UnknownLineageException();
    }
    String relation = star.qualifier();
    List<ScopeColumn> columns = new ArrayList<>();
    for (ScopeColumn column : inside.columns()) {
      String name = column.name() == null ? "" : column.name().toLowerCase(Locale.ROOT);
      if ((relation.isEmpty() ? !column.merged() : column.belongsTo(relation))
          && !star.excluded().contains(name)) {
        Expr replaced = star.replaced().get(name);
        ValueLineage value = replaced == null ? column.value() : expressions.read(replaced, inside);
        columns.add(ScopeColumn.of(star.renamed().getOrDefault(name, column.name()), value));
      }
    }
    if (columns.isEmpty()) {
      // Here * expands the fields of a struct, and lineage analysis does not know those fields.
      throw new UnknownLineageException();
    }
    return columns;
  }

  private List<ScopeColumn> from(FromItem item, Scope outer) {
    enter();
    List<ScopeColumn> columns =
        switch (item) {
          case FromItem.Empty _ -> List.of();
          case FromItem.Table table -> relation(table);
          case FromItem.Subquery subquery -> query(subquery.query(), outer);
          case FromItem.Values values -> values(values, outer);
          case FromItem.TableFunction function -> List.of(function(function, outer));
          case FromItem.Join join -> join(join, outer);
          case FromItem.Pivot _, FromItem.Show _, FromItem.Other _ ->
              throw new UnknownLineageException();
        };
    depth--;
    return item instanceof FromItem.Join
        ? columns
        : named(columns, item.label(), item.columnAliases());
  }

  /**
   * Requalifies columns with a new relation name and renames the leading columns to {@code names}.
   */
  private static List<ScopeColumn> named(
      List<ScopeColumn> columns, String relation, List<String> names) {
    List<ScopeColumn> named = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      ScopeColumn column = columns.get(i);
      named.add(column.in(relation, i < names.size() ? names.get(i) : column.name()));
    }
    return named;
  }

  private List<ScopeColumn> relation(FromItem.Table table) {
    TableReference reference = statement.tables().get(table);
    if (reference == null) {
      return ctes.get(table.findCte());
    }
    ResolvedRelation relation = relations.apply(reference);
    if (relation == null || relation instanceof ResolvedSchemaView) {
      throw new UnknownLineageException();
    }
    String source = relation.name().toString();
    return relation.columns().stream()
        .map(name -> ScopeColumn.of(name, ValueLineage.of(new SourceColumn(source, name))))
        .toList();
  }

  private List<ScopeColumn> values(FromItem.Values list, Scope outer) {
    List<ScopeColumn> columns = new ArrayList<>();
    for (List<Expr> row : list.rows()) {
      for (int i = 0; i < row.size(); i++) {
        ValueLineage value = expressions.read(row.get(i), outer);
        if (i == columns.size()) {
          columns.add(ScopeColumn.of("col" + i, value));
        } else {
          columns.set(i, ScopeColumn.of("col" + i, columns.get(i).value().union(value)));
        }
      }
    }
    return columns;
  }

  private ScopeColumn function(FromItem.TableFunction function, Scope outer) {
    String name = ONE_COLUMN.get(function.call().name());
    if (name == null || function.withOrdinality()) {
      throw new UnknownLineageException();
    }
    return ScopeColumn.of(name, expressions.read(function.call(), outer));
  }

  private List<ScopeColumn> join(FromItem.Join join, Scope outer) {
    List<ScopeColumn> left = new ArrayList<>(from(join.left(), outer));
    List<ScopeColumn> right = new ArrayList<>(from(join.right(), outer.with(left)));
    if (join.type() == FromItem.JoinType.SEMI || join.type() == FromItem.JoinType.ANTI) {
      return left;
    }
    List<String> using = new ArrayList<>(join.using());
    if (join.pairing() == FromItem.Pairing.NATURAL) {
      left.stream()
          .filter(column -> !column.merged() && column.name() != null)
          .map(ScopeColumn::name)
          .filter(name -> indexOf(name, right) >= 0)
          .forEach(using::add);
    }
    for (String name : using) {
      merge(name, join.type(), left, right);
    }
    left.addAll(right);
    return left;
  }

  /**
   * Merges the two columns of a USING or NATURAL join into one, at the position of the left column.
   */
  private static void merge(
      String name, FromItem.JoinType type, List<ScopeColumn> left, List<ScopeColumn> right) {
    int inLeft = indexOf(name, left);
    int inRight = indexOf(name, right);
    if (inLeft < 0 || inRight < 0) {
      throw new UnknownLineageException();
    }
    ValueLineage first = left.get(inLeft).value();
    ValueLineage second = right.get(inRight).value();
    ValueLineage shown =
        switch (type) {
          case INNER, LEFT, SEMI, ANTI -> first;
          case RIGHT -> second;
          case FULL, OTHER -> first.union(second);
        };
    left.set(inLeft, left.get(inLeft).asMerged());
    right.set(inRight, right.get(inRight).asMerged());
    left.add(inLeft, ScopeColumn.of(name, shown));
  }
}
