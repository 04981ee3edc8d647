package dev.weir.engine.analyzer.rollup;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Appends the table on the right of a join to the scope on its left. An inner or left join
 * distributes over the parts of its left input, so the result is correct even for a repeated key.
 *
 * @param terms resolves names in {@code left}
 * @param alias the alias of the right table in the shape
 */
record JoinReader(
    FromItem.Join join, RowScope left, RowScope right, TermReader terms, String alias) {
  private static final Pattern NOT_A_NUMBER = Pattern.compile("[a-z]+ [a-z]+ .*");

  static boolean isSupported(FromItem.Join join) {
    return (join.type() == FromItem.JoinType.INNER || join.type() == FromItem.JoinType.LEFT)
        && (join.pairing() == FromItem.Pairing.REGULAR || join.pairing() == FromItem.Pairing.CROSS);
  }

  /** Appends the table. {@code restricted} is the result of {@link RequestFilters#restricts}. */
  void append(@Nullable Expr where, boolean restricted) {
    Refusal.unless(
        isSupported(join) && right.tables.size() == 1,
        "rollups support only inner and left joins of one table at a time");
    boolean outer = join.type() == FromItem.JoinType.LEFT;
    List<Term> on = mergeFields();
    for (Expr conjunct : Expr.conjuncts(join.condition())) {
      on.add(terms.require(conjunct));
    }
    if (join.pairing() == FromItem.Pairing.CROSS) {
      for (Expr conjunct : Expr.conjuncts(where)) {
        Term term = terms.find(conjunct);
        if (term != null && isLink(term)) {
          on.add(term);
          left.enforced.add(term.sql());
        }
      }
    }
    Refusal.unless(on.stream().anyMatch(this::isLink), "a join has no equality between its tables");
    if (outer) {
      // An inlined expression need not be NULL for a row without a match.
      Refusal.unless(!right.computes, "the right side of a left join computes columns");
      Refusal.unless(
          restricted ? right.rejectsNulls : right.filters.isEmpty(),
          "a dashboard filter applies within an outer join");
    }
    (outer ? on : left.conditions).addAll(right.conditions);
    left.filters.addAll(right.filters);
    left.computes |= right.computes;
    RowScope.Table table = right.tables.getFirst();
    RollupShape.Source source = table.source();
    String before = (outer ? " LEFT JOIN " : " JOIN ") + source.before();
    String after = source.after() + " ON " + conjunction(on);
    left.tables.add(
        new RowScope.Table(
            new RollupShape.Source(source.relation(), before, after), outer ? -1 : table.rows()));
  }

  /** Adds the right fields to the left scope, and returns the equalities of USING. */
  private List<Term> mergeFields() {
    List<Term> equalities = new ArrayList<>();
    for (String name : join.using()) {
      Term first = left.findTerm(List.of(name));
      Term second = right.findTerm(List.of(name));
      if (first == null || second == null) {
        throw new Refusal("a table lacks a column of USING");
      }
      equalities.add(Term.infix(Term.Kind.COMPARISON, "=", List.of(first, second)));
    }
    left.fields = left.fields.join(right.fields, join.using(), (first, _) -> first).orElseThrow();
    return equalities;
  }

  private boolean isLink(Term term) {
    if (!term.is(Term.Kind.COMPARISON, "=")) {
      return false;
    }
    Term first = term.arguments().getFirst();
    Term second = term.arguments().getLast();
    return first.readsRows() && second.readsRows() && readsRight(first) != readsRight(second);
  }

  private boolean readsRight(Term term) {
    return term.leaves().stream().anyMatch(leaf -> leaf.sql().startsWith(alias + "."));
  }

  private static String conjunction(List<Term> conditions) {
    Term all = Term.infix(Term.Kind.LOGIC, "AND", conditions);
    Refusal.unless(!all.variable(), "a join depends on a parameter or the current time");
    return conditions.isEmpty() ? "true" : all.sql();
  }

  /**
   * Moves the QUALIFY clause with which a model checks a join's key into the shape. That clause
   * passes every row or fails, so filters may be applied after it. Refuses any other clause.
   */
  static void retainUniquenessCheck(Expr qualify, RowScope scope, TermReader terms, String alias) {
    if (!(scope.tables.size() == 1
        && findEqualToOne(qualify) instanceof Expr.Cast cast
        && !cast.tryCast()
        && cast.type().name().equals("INTEGER")
        && cast.operand() instanceof Expr.Case choice
        && choice.children().size() == 3
        && isOne(choice.results().getFirst())
        && choice.results().getLast() instanceof Expr.Literal failure
        && NOT_A_NUMBER.matcher(failure.text()).matches()
        && findEqualToOne(choice.conditions().getFirst()) instanceof Expr.Call count
        && (count.name().equals("count") || count.name().equals("count_star"))
        && count.hasOnlyPartitionKeys())) {
      throw new Refusal(ScopeReader.NOT_ROWS);
    }
    List<String> keys = new ArrayList<>();
    for (Node key : count.children()) {
      Term term = terms.require((Expr) key);
      Refusal.unless(!term.variable(), ScopeReader.NOT_ROWS);
      keys.add(term.sql());
    }
    RollupShape.Source source = scope.tables.getFirst().source();
    String after =
        "%s WHERE %s QUALIFY CAST(CASE WHEN count(*) OVER (PARTITION BY %s) = 1 THEN '1' ELSE 'repeated key' END AS INTEGER) = 1) AS %s"
            .formatted(
                source.after(), conjunction(scope.conditions), String.join(", ", keys), alias);
    scope.conditions.clear();
    scope.tables.set(
        0,
        new RowScope.Table(
            new RollupShape.Source(source.relation(), "(SELECT * FROM " + source.before(), after),
            -1));
  }

  private static @Nullable Expr findEqualToOne(Expr condition) {
    return condition instanceof Expr.Operation test
            && test.operator() == Operator.EQUAL
            && isOne(test.operands().getLast())
        ? test.operands().getFirst()
        : null;
  }

  private static boolean isOne(Expr expression) {
    return expression instanceof Expr.Literal literal && literal.text().equals("1");
  }
}
