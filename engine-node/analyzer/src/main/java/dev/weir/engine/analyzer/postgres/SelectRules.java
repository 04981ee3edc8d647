package dev.weir.engine.analyzer.postgres;

import dev.weir.engine.analyzer.postgres.Operand.Kind;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Rewrites the select list of a SELECT: the names and types of its columns, and their uses. */
final class SelectRules {
  /** Each star repeats all columns of USING. */
  private static final int STARS_MAX = 4;

  private final Translation translation;
  private final CaseConflicts conflicts;
  private final ColumnNames names;
  private final Casts casts;
  private final Query root;
  private final boolean namesResult;

  /** For each set operation, the positions at which an operand computes an unbounded number. */
  private final Map<Query, BitSet> unboundedColumns = new IdentityHashMap<>();

  /**
   * @param namesResult whether the columns of {@code root} need names
   */
  SelectRules(Translation translation, CaseConflicts conflicts, Query root, boolean namesResult) {
    this.translation = translation;
    this.conflicts = conflicts;
    this.names = new ColumnNames(translation);
    this.casts = new Casts(translation);
    this.root = root;
    this.namesResult = namesResult;
  }

  /** Returns the outermost set operation of which a query is an operand, or else the query. */
  static Query outermost(Query query) {
    Query outer = query;
    while (outer.parent() instanceof Query.SetOperation operation) {
      outer = operation;
    }
    return outer;
  }

  /** Returns the SELECTs that yield the rows of a query, in order. */
  static List<Query.Select> operands(Query query) {
    List<Query.Select> selects = new ArrayList<>();
    query.walk(
        node -> {
          if (node instanceof Query.Select select) {
            selects.add(select);
          }
          return node instanceof Query.SetOperation;
        });
    return selects;
  }

  Fragment rewrite(Query.Select select) {
    Query outer = outermost(select);
    boolean result = outer == root;
    if (result && !namesResult) {
      return translation.rebuild(select);
    }
    boolean named =
        !(outer.parent() instanceof Expr.Subquery)
            || outer != select
            || !select.modifiers().isEmpty()
            || !select.groupBy().isEmpty();
    if (select.from() instanceof FromItem.Values values) {
      return named && !isRenamed(outer, values)
          ? nameValues(select, values)
          : translation.rebuild(select);
    }
    Set<String> groupReferences = groupReferences(select);
    for (int i = 0; i < select.items().size(); i++) {
      Expr item = select.items().get(i);
      if (!expands(item)) {
        Operand original = translation.get(item);
        // DuckDB would group by the converted value, and then reject other uses of the original.
        boolean grouped =
            groupReferences.contains(item.alias()) || groupReferences.contains("#" + (i + 1));
        Operand value = grouped ? original : convert(select, i, original);
        String name = names.of(item);
        boolean implied =
            item.alias().isEmpty()
                && (!named
                    || (value == original && isSelfNamed(item, name))
                    || hidesOuterColumn(select, item, name));
        translation.set(
            item,
            implied
                ? value
                : Operand.of(value.sql().withAlias(result ? name : conflicts.rename(name))));
      }
    }
    select.modifiers().stream()
        .filter(Query.OrderBy.class::isInstance)
        .forEach(order -> resolveKeys(select, (Query.OrderBy) order));
    return withJoinColumnsFirst(select, translation.rebuild(select));
  }

  /** In PostgreSQL, a star yields the columns of USING first. */
  private Fragment withJoinColumnsFirst(Query.Select select, Fragment rebuilt) {
    Set<String> leading = new LinkedHashSet<>();
    for (FromItem item = select.from(); item instanceof FromItem.Join join; item = join.left()) {
      if (join.using().isEmpty() || join.right() instanceof FromItem.Join) {
        return rebuilt;
      }
      leading.addAll(join.using());
    }
    List<Fragment> items = new ArrayList<>();
    int stars = 0;
    for (Expr item : select.items()) {
      Fragment value = translation.get(item).sql();
      if (item instanceof Expr.Star star && star.isPlain() && star.qualifier().isEmpty()) {
        if (!leading.isEmpty() && ++stars > STARS_MAX) {
          throw Translation.unsupported(
              "more than " + STARS_MAX + " stars over a join with USING", "List the columns.");
        }
        leading.forEach(name -> items.add(Fragment.column(List.of(name))));
        value = value.withExcluded(leading);
      }
      items.add(value);
    }
    return rebuilt.withItems(items);
  }

  /** The model expander names a measure. */
  private static boolean expands(Expr item) {
    boolean[] found = {
      item instanceof Expr.Star || (item instanceof Expr.Call call && call.name().equals("measure"))
    };
    item.walk(
        node -> {
          found[0] |= node instanceof Expr.Star star && star.columns();
          return node instanceof Expr;
        });
    return found[0];
  }

  private boolean isSelfNamed(Expr item, String name) {
    return item instanceof Expr.Column column
        && !ExpressionRules.isValueFunction(column, translation)
        && conflicts.rename(name).equals(name);
  }

  /** DuckDB would take the {@code x} of {@code LATERAL (SELECT x::text AS x)} for the alias. */
  private boolean hidesOuterColumn(Query.Select select, Expr item, String name) {
    return select.from() instanceof FromItem.Empty
        && item.findAll(Expr.Column.class).stream()
            .anyMatch(
                column ->
                    column.path().equals(List.of(name))
                        && !ExpressionRules.isValueFunction(column, translation))
        && item.findAll(Query.class).isEmpty();
  }

  private static Set<String> groupReferences(Query.Select select) {
    Set<String> references = new HashSet<>();
    for (Expr key : select.groupBy()) {
      if (key instanceof Expr.Literal position) {
        references.add("#" + position.text());
      } else if (key instanceof Expr.Column column && column.path().size() == 1) {
        references.add(column.path().getFirst());
      }
    }
    return references;
  }

  private Operand convert(Query.Select select, int index, Operand value) {
    Query outer = outermost(select);
    if (outer.parent() instanceof Query.Recursive recursive && recursive.anchor() == outer) {
      // DuckDB casts the rows of each step to the types of the first.
      return value.kind().mayBeDecimal() ? value.in("pg_op_unbounded", value.kind()) : value;
    }
    if (outer != select) {
      return unboundedColumns.computeIfAbsent(outer, SelectRules::findUnbounded).get(index)
          ? value.narrowed()
          : value;
    }
    int length = select == root ? casts.paddedLength(select.items().get(index)) : 0;
    return length == 0
        ? value
        : value.with(
            Fragment.call("rpad", value.sql(), Fragment.integer(length), Fragment.string(" ")),
            Kind.TEXT);
  }

  private static BitSet findUnbounded(Query operation) {
    BitSet positions = new BitSet();
    for (Query.Select select : operands(operation)) {
      for (int i = 0; i < select.items().size(); i++) {
        int position = i;
        select
            .items()
            .get(i)
            .walk(
                node -> {
                  if ((node instanceof Expr.Call call && call.name().matches("/|avg"))
                      || (node instanceof Expr.TypeName type && type.name().equals("DECIMAL"))) {
                    positions.set(position);
                  }
                  return node instanceof Expr;
                });
      }
    }
    return positions;
  }

  private static boolean isRenamed(Query query, FromItem.Values values) {
    Node parent = query.parent();
    List<String> aliases =
        parent instanceof FromItem item
            ? item.columnAliases()
            : parent instanceof Query.Cte cte ? cte.columnAliases() : List.of();
    return aliases.size() >= values.rows().getFirst().size();
  }

  private Fragment nameValues(Query.Select select, FromItem.Values values) {
    Fragment rebuilt = translation.rebuild(select);
    if (Translation.isWritten(select.items().getFirst())) {
      return rebuilt;
    }
    return rebuilt.withItems(
        IntStream.range(0, values.rows().getFirst().size())
            .mapToObj(i -> Fragment.column(List.of("col" + i)).withAlias("column" + (i + 1)))
            .toList());
  }

  /** A name in ORDER BY refers to a result column only if its case matches. */
  private void resolveKeys(Query.Select select, Query.OrderBy order) {
    Map<String, Integer> positions = new HashMap<>();
    Map<String, Set<String>> spellings = new HashMap<>();
    for (int i = 0; i < select.items().size(); i++) {
      String name = names.of(select.items().get(i));
      positions.putIfAbsent(name, i + 1);
      spellings.computeIfAbsent(CaseConflicts.fold(name), _ -> new HashSet<>()).add(name);
    }
    for (Expr key : order.keys()) {
      String name =
          key instanceof Expr.Column column && column.path().size() == 1
              ? column.path().getFirst()
              : "";
      Set<String> variants = spellings.getOrDefault(CaseConflicts.fold(name), Set.of());
      Integer position = positions.get(name);
      if (position == null && !variants.isEmpty()) {
        // Within an expression, DuckDB prefers an input column.
        translation.set(
            key, Operand.of(Fragment.operation(Operator.COALESCE, translation.get(key).sql())));
      } else if (position != null && (variants.size() > 1 || !conflicts.isEmpty())) {
        if (CaseConflicts.hasStar(select)) {
          throw Translation.unsupported(
              "ORDER BY \"" + name + "\" with * and names that differ only in case",
              "Write the position of the column.");
        }
        translation.set(key, Operand.of(Fragment.integer(position)));
      }
    }
    translation.set(order, Operand.of(translation.rebuild(order).withNullsLargest()));
  }
}
