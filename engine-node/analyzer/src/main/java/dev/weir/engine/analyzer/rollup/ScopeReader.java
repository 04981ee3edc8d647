package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.resolve.ViewColumns;
import dev.weir.engine.analyzer.scope.Scope;
import dev.weir.engine.analyzer.scope.Scope.Column;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.SqlText;
import dev.weir.types.ColumnTypes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Flattens a FROM item: inlines the subqueries, common table expressions and views that only
 * project and filter, and resolves their equi-joins. Not thread-safe.
 */
final class ScopeReader {
  static final String NOT_ROWS = "the aggregate does not read the rows of a table directly";

  private static final int TABLES_MAX = 12;

  /** Bounds the work and the recursion for a whole statement. */
  private static final int ITEMS_MAX = 400;

  private final ParsedStatement statement;
  private final Resolution resolution;
  private final String namespace;
  private final TermTypes types;
  private final TimeGrains grains;
  private final RequestFilters filters;
  private int items;

  ScopeReader(
      ParsedStatement statement, Resolution resolution, RollupRequest request, TermTypes types) {
    this.statement = statement;
    this.resolution = resolution;
    this.namespace = request.namespace();
    this.types = types;
    this.grains = new TimeGrains(request.zone(), request.parameters());
    this.filters = new RequestFilters(request, grains);
  }

  RequestFilters filters() {
    return filters;
  }

  /** Returns the definition of a view, or the statement for null. */
  ParsedStatement textOf(@Nullable ResolvedView view) {
    return view == null ? statement : view.definition().statement();
  }

  /** Returns the table or view that a name in the statement reads; null for any other node. */
  @Nullable ResolvedRelation findRelation(Node name) {
    TableReference reference = statement.tables().get(name);
    return reference == null
        ? null
        : resolution.find(reference, namespace, resolution.defaultPin());
  }

  /** Returns whether the statement names a view, and sees exactly the rows of the view's query. */
  boolean isReplaceable(ResolvedView view) {
    return isUnrestricted(view)
        && !filters.applyTo(view.name())
        && statement.tables().keySet().stream().anyMatch(name -> view.equals(findRelation(name)));
  }

  private static boolean isUnrestricted(ResolvedView view) {
    return view.policy().getRowFiltersCount() == 0 && view.policy().getColumnMasksCount() == 0;
  }

  TermReader terms(RowScope scope) {
    return new TermReader(scope, types, grains);
  }

  /** Reads the FROM item of an aggregate. {@code where} has the conditions of its comma joins. */
  RowScope read(FromItem item, @Nullable Expr where, @Nullable ResolvedView view) {
    return read(item, where, view, 0);
  }

  /**
   * Reads any FROM item.
   *
   * @param view the view whose text has the item; null for the statement
   * @param position the number of tables before the item
   */
  private RowScope read(
      FromItem item, @Nullable Expr where, @Nullable ResolvedView view, int position) {
    Refusal.unless(
        ++items <= ITEMS_MAX && position < TABLES_MAX, "the statement reads too many tables");
    Refusal.unless(!item.isSampled(), "the aggregate reads a sample");
    RowScope scope;
    if (item instanceof FromItem.Join join && join.alias().isEmpty()) {
      RowScope left = read(join.left(), where, view, position);
      int next = position + left.tables.size();
      RowScope right = read(join.right(), null, view, next);
      new JoinReader(join, left, right, terms(left), aliasOf(next))
          .append(where, filters.restricts(join.right()));
      return left;
    } else if (item instanceof FromItem.Subquery subquery) {
      scope = project(subquery.query(), view, position);
    } else if (item instanceof FromItem.Table table) {
      scope = readName(table, view, position);
    } else {
      throw new Refusal(NOT_ROWS);
    }
    scope.rename(item.label(), item.columnAliases());
    return scope;
  }

  private RowScope readName(FromItem.Table name, @Nullable ResolvedView view, int position) {
    Query.Cte cte = name.findCte();
    if (cte != null) {
      RowScope scope = project(cte.query(), view, position);
      scope.rename("", cte.columnAliases());
      return scope;
    }
    TableReference reference = textOf(view).tables().get(name);
    Refusal.unless(reference != null, NOT_ROWS);
    Refusal.unless(
        view == null || new ViewColumns(resolution).selectList(view, reference) == null,
        "a table's columns have changed since its view was created");
    RelationKey key =
        view == null
            ? resolution.key(reference, namespace, resolution.defaultPin())
            : resolution.key(reference, view);
    ResolvedRelation relation = resolution.relations().get(key);
    RowScope scope;
    if (relation instanceof ResolvedTable table) {
      scope = readTable(key, table, position);
    } else if (relation instanceof ResolvedView inner) {
      Refusal.unless(isUnrestricted(inner), "a view has a row filter or a mask");
      RollupMatcher.requireSupported(inner.definition().statement());
      scope = project(inner.definition().statement().root(), inner, position);
      scope.rename("", inner.columns());
    } else {
      throw new Refusal("the aggregate reads an external or system table");
    }
    filters.apply(key, scope);
    return scope;
  }

  private static RowScope readTable(RelationKey key, ResolvedTable table, int position) {
    RowScope scope = new RowScope();
    String alias = aliasOf(position);
    scope.tables.add(
        new RowScope.Table(new RollupShape.Source(key, "", " AS " + alias), countRows(table)));
    ColumnTypes logical = table.types();
    List<Column<Supplier<Term>>> fields = new ArrayList<>();
    for (NestedField field : table.schema().columns()) {
      fields.add(new Column<>(field.name(), new ColumnTerm(table, logical, field, alias)));
    }
    scope.fields = new Scope<>(fields);
    return scope;
  }

  /** Creates the term of a table's column on first use. */
  private static final class ColumnTerm implements Supplier<Term> {
    private final ResolvedTable table;
    private final ColumnTypes types;
    private final NestedField field;
    private final String alias;
    private @Nullable Term term;

    ColumnTerm(ResolvedTable table, ColumnTypes types, NestedField field, String alias) {
      this.table = table;
      this.types = types;
      this.field = field;
      this.alias = alias;
    }

    @Override
    public Term get() {
      if (term == null) {
        String name = field.name();
        for (String masked : table.policy().getColumnMasksMap().keySet()) {
          // A mask can have any type and collation.
          if (masked.equalsIgnoreCase(name)) {
            throw new Refusal("the column " + name + " is masked");
          }
        }
        term =
            Term.column(
                name,
                alias + "." + SqlText.name(name),
                TermTypes.canonical(types.engineName(field)));
      }
      return term;
    }
  }

  /** The count only selects the fact table. Other writers may omit it. */
  private static long countRows(ResolvedTable table) {
    Map<String, String> summary = table.snapshot() == null ? null : table.snapshot().summary();
    try {
      return summary == null ? 0 : Long.parseLong(summary.getOrDefault("total-records", "0"));
    } catch (NumberFormatException invalid) {
      return 0;
    }
  }

  private RowScope project(Query query, @Nullable ResolvedView view, int position) {
    if (!(query instanceof Query.Select select)
        || select.isSampled()
        || !select.modifiers().isEmpty()
        || PartialAggregates.occurIn(select)) {
      throw new Refusal(NOT_ROWS);
    }
    RowScope scope = read(select.from(), select.where(), view, position);
    TermReader terms = terms(scope);
    for (Expr conjunct : Expr.conjuncts(select.where())) {
      scope.conditions.add(terms.require(conjunct));
    }
    if (select.qualify() != null) {
      JoinReader.retainUniquenessCheck(select.qualify(), scope, terms, aliasOf(position));
    }
    List<Column<Supplier<Term>>> fields = new ArrayList<>();
    for (Expr item : select.items()) {
      fields.addAll(
          item instanceof Expr.Star star
              ? expand(star, scope)
              : List.of(fieldOf(item, scope, terms)));
    }
    Set<Supplier<Term>> values = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<String> names = new HashSet<>();
    for (Column<Supplier<Term>> field : fields) {
      scope.computes |= !values.add(field.value());
      Refusal.unless(
          field.name().isEmpty() || names.add(Scope.fold(field.name())),
          "a subquery has two columns of the same name");
    }
    scope.fields = new Scope<>(fields);
    return scope;
  }

  private static List<Column<Supplier<Term>>> expand(Expr.Star star, RowScope scope) {
    List<Column<Supplier<Term>>> fields = scope.fields.expand(star.qualifier());
    if (!star.isPlain() || fields.isEmpty() || !star.alias().isEmpty()) {
      throw TermReader.unsupported(star);
    }
    return fields;
  }

  private Column<Supplier<Term>> fieldOf(Expr item, RowScope scope, TermReader terms) {
    Column<Supplier<Term>> field =
        item instanceof Expr.Column column ? scope.find(column.path()) : null;
    if (field != null) {
      return new Column<>(item.alias().isEmpty() ? field.name() : item.alias(), field.value());
    }
    scope.computes = true;
    Term term = terms.require(item);
    Refusal.unless(
        !term.variable(), "a column of a subquery depends on a parameter or the current time");
    if (!term.readsRows()) {
      // Unlike a column, a literal adapts its type to its context, and GROUP BY ALL ignores it.
      String type = types.of(term);
      Refusal.unless(!term.sql().contains("NULL"), "a column of a subquery may be a constant NULL");
      Term constant = Term.column(item.alias(), Term.cast(term, type).sql(), type);
      return new Column<>(item.alias(), () -> constant);
    }
    return new Column<>(item.alias(), () -> term);
  }

  private static String aliasOf(int position) {
    return "t" + position;
  }
}
