package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.parse.FunctionPolicy;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.scope.Scope;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes of an aggregating SELECT are replaced in order to read a rollup.
 *
 * <p>The SELECT retains its clauses. All expressions that it evaluates per row become functions of
 * the keys, so the rows behind one row of the rollup are filtered, joined and grouped alike.
 */
final class SelectAnalysis {
  /** Further scalar functions that structured queries apply to groups. */
  private static final Set<String> LIST_FUNCTIONS =
      Set.of("list_aggregate", "list_position", "list_transform");

  final Query.Select select;

  /** The view whose text has the SELECT; null for the statement. */
  final @Nullable ResolvedView view;

  final RowScope scope;
  final KeySet values;
  final PartialAggregates aggregates;
  final Map<Node, Function<StoredColumns, String>> replacements = new IdentityHashMap<>();

  /** The conjuncts of WHERE that are terms, with the conditions and filters of the scope. */
  final List<Term> conditions = new ArrayList<>();

  /** The other conjuncts of WHERE, such as those with a subquery. */
  final List<Expr> retained = new ArrayList<>();

  /** The largest terms within the grouping expressions, by their SQL. */
  final Map<String, Term> groups = new LinkedHashMap<>();

  private final ScopeReader scopes;
  private final TermReader terms;
  private final List<FromItem.Join> laterJoins = new ArrayList<>();
  private final Map<String, Expr> aliases = new HashMap<>();
  private boolean groupsAreTerms = true;
  private boolean readsAliasPerRow;

  /** Where an expression is evaluated. */
  private enum Position {
    ROW,
    GROUP_KEY,
    /** After grouping, where a column takes precedence over an alias. */
    RESULT,
    /** After grouping, where an alias may take precedence. */
    RESULT_FILTER
  }

  /** Analyzes a SELECT, or refuses it. */
  SelectAnalysis(
      Query.Select select, @Nullable ResolvedView view, ScopeReader scopes, TermTypes types) {
    Refusal.unless(!select.isSampled(), "the aggregate reads a sample");
    this.select = select;
    this.view = view;
    this.scopes = scopes;
    this.scope = readScope(select.from());
    this.terms = scopes.terms(scope);
    this.values = new KeySet(types);
    this.aggregates = new PartialAggregates(terms, types, values);
    readAliases();
    readRows();
    readGroups();
    readResults();
    laterJoins.forEach(join -> terms.requireUnambiguous(join.right()));
    for (Term group : groups.values()) {
      Refusal.unless(
          !readsAliasPerRow || values.isExact(group),
          "a condition or key may use the alias of a floating-point key");
    }
    boolean sets = select.grouping() == Query.Grouping.SETS;
    // Inlining could turn two grouping expressions, of which a set has one, into the same.
    Refusal.unless(!sets || !scope.computes, "grouping sets read computed columns of a subquery");
    Refusal.unless(
        aggregates.quantiles.isEmpty()
            || (!sets && groupsAreTerms && retained.isEmpty() && laterJoins.isEmpty()),
        "a quantile is combined with grouping sets, subqueries or aliases");
  }

  /** Returns the FROM item that the rollup replaces. */
  FromItem replacedItem() {
    return laterJoins.isEmpty() ? select.from() : laterJoins.getLast().left();
  }

  /** Joins with derived tables, such as a chart's top values, are applied to the rollup's rows. */
  private RowScope readScope(FromItem item) {
    try {
      return scopes.read(item, select.where(), view);
    } catch (Refusal refusal) {
      if (item instanceof FromItem.Join join
          && JoinReader.isSupported(join)
          && join.using().isEmpty()
          && join.alias().isEmpty()
          && !join.isSampled()
          && (join.right() instanceof FromItem.Subquery
              || (join.right() instanceof FromItem.Table table && table.findCte() != null))) {
        laterJoins.add(join);
        return readScope(join.left());
      }
      throw refusal;
    }
  }

  private void readAliases() {
    Set<String> names = new HashSet<>();
    for (Expr item : select.items()) {
      String name = item.alias();
      if (!name.isEmpty()) {
        Refusal.unless(!TermReader.isClockKeyword(name), "an alias hides the current time");
        aliases.put(Scope.fold(name), item);
      } else if (item instanceof Expr.Column column) {
        name = column.path().getLast();
      }
      // A replaced column gets an alias, which would compete with another of the same name.
      if (!name.isEmpty() && !names.add(Scope.fold(name))) {
        for (Expr.Column column : select.findAll(Expr.Column.class)) {
          Refusal.unless(
              column.path().size() > 1 || !Scope.isSame(column.path().getFirst(), name),
              "two result columns have the same name");
        }
      }
    }
  }

  private void readRows() {
    conditions.addAll(scope.filters);
    conditions.addAll(scope.conditions);
    for (Expr conjunct : Expr.conjuncts(select.where())) {
      Term term = terms.find(conjunct);
      if (term == null) {
        retained.add(conjunct);
        visit(conjunct, Position.ROW);
      } else {
        conditions.add(term);
      }
    }
    conditions.removeIf(term -> scope.enforced.contains(term.sql()));
    for (FromItem.Join join : laterJoins) {
      requireUncorrelated(join.right());
      visit(join.condition(), Position.ROW);
    }
  }

  private void readGroups() {
    List<Expr> keys = new ArrayList<>();
    if (select.grouping() == Query.Grouping.ALL) {
      for (Expr item : select.items()) {
        if (!PartialAggregates.occurWithin(item)) {
          keys.add(item);
        }
      }
    }
    for (Expr key : select.groupBy()) {
      keys.add(resolveGroup(key));
    }
    for (Expr key : keys) {
      Term term = terms.find(key);
      groupsAreTerms &= term != null;
      if (term != null && term.readsRows()) {
        // DuckDB treats two spellings of an expression as different members of grouping sets.
        Refusal.unless(
            groups.put(term.sql(), term) == null || select.grouping() != Query.Grouping.SETS,
            "grouping sets repeat an expression");
        replace(key, term, true);
      } else {
        visit(key, Position.GROUP_KEY);
      }
    }
    // With only constants, GROUP BY ALL returns every input row.
    Refusal.unless(
        select.grouping() != Query.Grouping.ALL
            || !groups.isEmpty()
            || keys.size() < select.items().size(),
        "GROUP BY ALL has neither a key nor an aggregate");
  }

  private Expr resolveGroup(Expr key) {
    if (key instanceof Expr.Literal literal && literal.kind() == Expr.LiteralKind.INTEGER) {
      for (int i = 0; i < select.items().size(); i++) {
        if (literal.text().equals(Integer.toString(i + 1))) {
          return select.items().get(i);
        }
      }
      throw new Refusal("a position in GROUP BY is not in the select list");
    }
    Expr item = findAliased(key);
    return item != null && terms.find(key) == null ? item : key;
  }

  private void readResults() {
    for (Expr item : select.items()) {
      visit(item, Position.RESULT);
    }
    visit(select.having(), Position.RESULT_FILTER);
    visit(select.qualify(), Position.RESULT_FILTER);
    for (Query.Modifier modifier : select.modifiers()) {
      for (Node key : modifier.children()) {
        if (!RollupMatcher.isOrderByAll(key) && findAliased(key) == null) {
          visit(key, Position.RESULT);
        }
      }
    }
  }

  private @Nullable Expr findAliased(Node node) {
    return node instanceof Expr.Column column && column.path().size() == 1
        ? aliases.get(Scope.fold(column.path().getFirst()))
        : null;
  }

  private void visit(@Nullable Node node, Position position) {
    if (node == null || replacements.containsKey(node)) {
      return;
    }
    boolean grouped = position == Position.RESULT || position == Position.RESULT_FILTER;
    if (node instanceof Query) {
      // An aggregate in a subquery belongs to this SELECT if it reads only this SELECT's columns.
      boolean readsAlias = mayReadKeyAlias(node);
      readsAliasPerRow |= readsAlias;
      Refusal.unless(
          !grouped || (laterJoins.isEmpty() && !readsAlias),
          "a subquery may depend on the aggregated rows");
      requireUncorrelated(node);
      return;
    } else if (grouped && node instanceof Expr.Call call && PartialAggregates.isAggregate(call)) {
      replacements.put(call, aggregates.split(call));
      return;
    } else if (grouped && node instanceof Expr.Lambda && node.findAll(Expr.Call.class).isEmpty()) {
      requireUncorrelated(node);
      return;
    } else if (node instanceof Expr expression) {
      Term term = terms.find(expression);
      if (term == null) {
        requireAllowed(expression, grouped);
        readsAliasPerRow |= !grouped && findAliased(expression) != null;
      } else if (!term.readsRows()) {
        return;
      } else if (!grouped) {
        replaceRow(expression, term, position);
        return;
      } else if (replaceGroup(expression, term, position)) {
        return;
      }
    }
    for (Node child : node.children()) {
      visit(child, position);
    }
  }

  private void replaceRow(Expr expression, Term term, Position position) {
    boolean compared =
        position == Position.ROW
            && expression.parent() instanceof Expr.Operation test
            && test.operator().isComparison();
    if (position == Position.GROUP_KEY) {
      Refusal.unless(
          values.isExact(term),
          "a grouping expression mixes floating-point columns with other values");
      groups.put(term.sql(), term);
    }
    replace(expression, term, compared);
  }

  /** Returns false if the expression is no grouping expression, but may contain some. */
  private boolean replaceGroup(Expr expression, Term term, Position position) {
    if (!groups.containsKey(term.sql())) {
      if (!(expression instanceof Expr.Column)) {
        return false;
      }
      Refusal.unless(
          findAliased(expression) != null && isWithin(expression, select.having()),
          "a column is neither grouped nor aggregated");
      return true;
    }
    if (position == Position.RESULT_FILTER) {
      for (Expr.Column column : expression.findAll(Expr.Column.class)) {
        Expr item = findAliased(column);
        Refusal.unless(
            item == null || terms.find(item) == terms.find(column),
            "a name is both a column and an alias");
      }
    }
    replace(expression, term, true);
    return true;
  }

  private void replace(Expr expression, Term term, boolean compared) {
    values.addValue(term, compared);
    replacements.put(expression, stored -> stored.write(term, compared));
  }

  private static void requireAllowed(Expr expression, boolean grouped) {
    boolean allowed;
    if (expression instanceof Expr.Call call) {
      boolean unnamedField = call.name().equals("struct_pack") && call.argumentNames().contains("");
      allowed =
          call.window() || LIST_FUNCTIONS.contains(call.name())
              ? grouped && !TermReader.isMethod(call)
              : TermReader.isScalar(call) && !unnamedField;
    } else {
      allowed =
          !(expression instanceof Expr.Star
              || expression instanceof Expr.Positional
              || expression instanceof Expr.Lambda
              || expression instanceof Expr.Other);
    }
    if (!allowed) {
      throw TermReader.unsupported(expression);
    }
  }

  private void requireUncorrelated(Node subquery) {
    for (Expr expression : subquery.findAll(Expr.class)) {
      boolean independent = !(expression instanceof Expr.Positional);
      if (expression instanceof Expr.Column column) {
        independent = !scope.fields.mayResolve(column.path()) || isLocal(column);
      } else if (expression instanceof Expr.Call call) {
        independent =
            !TermReader.isMethod(call)
                && (TermReader.isClock(call.name())
                    || !FunctionPolicy.standard().isVolatile(call.name()));
      }
      Refusal.unless(independent, "a subquery may depend on the aggregated rows");
    }
  }

  private boolean mayReadKeyAlias(Node subquery) {
    for (Expr.Column column : subquery.findAll(Expr.Column.class)) {
      for (String name : column.path()) {
        Expr item = aliases.get(Scope.fold(name));
        if (item != null
            && !PartialAggregates.occurWithin(item)
            && !isWithin(column, item)
            && !isLocal(column)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns whether a column belongs to the FROM clause of the SELECT in which it occurs. */
  private boolean isLocal(Expr.Column column) {
    Node owner = column;
    while ((owner instanceof Expr && !(owner instanceof Expr.Lambda))
        || owner instanceof Query.OrderBy) {
      owner = owner.parent();
    }
    try {
      return owner instanceof Query.Select inner
          && scopes.read(inner.from(), inner.where(), view).find(column.path()) != null;
    } catch (Refusal unknown) {
      return false;
    }
  }

  private static boolean isWithin(Node node, @Nullable Node ancestor) {
    return node == ancestor || (node.parent() != null && isWithin(node.parent(), ancestor));
  }
}
