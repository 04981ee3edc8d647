package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Rewrites the select list of a SELECT: the names and types of its columns, and their uses. */
final class SelectRules {
  /** DuckDB's parser appends the sort keys of {@code ARRAY(SELECT …)} to the select list. */
  static final String ARRAY_KEY = "__array_internal_idx_";

  private final Translation translation;
  private final CaseConflicts conflicts;
  private final ColumnNames names;
  private final CharPadding padding;
  private final StarRules stars;
  private final AliasScopes scopes;
  private final GroupedAliases groups;
  private final SetOperationRules sets;
  private final Query root;
  private final boolean namesResult;

  /**
   * @param namesResult whether the columns of {@code root} need names
   */
  SelectRules(
      Translation translation,
      CaseConflicts conflicts,
      AliasScopes scopes,
      SetOperationRules sets,
      Query root,
      boolean namesResult) {
    this.translation = translation;
    this.conflicts = conflicts;
    this.names = new ColumnNames(translation);
    this.padding = new CharPadding(translation);
    this.stars = new StarRules(translation, root);
    this.scopes = scopes;
    this.groups = new GroupedAliases(translation, scopes);
    this.sets = sets;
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

  /**
   * Returns whether a SELECT yields first rows of a recursion, to whose types DuckDB casts the rows
   * of each step.
   */
  static boolean isAnchor(Query.Select select) {
    Query outer = outermost(select);
    return outer.parent() instanceof Query.Recursive recursive && recursive.anchor() == outer;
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
    Set<String> outerNames = scopes.listOuterNames(select);
    Map<String, String> temporary = new HashMap<>();
    Map<String, List<Expr.Literal>> positionKeys =
        select.groupBy().stream()
            .filter(Expr.Literal.class::isInstance)
            .map(Expr.Literal.class::cast)
            .collect(Collectors.groupingBy(Expr.Literal::text));
    for (int i = 0; i < select.items().size(); i++) {
      Expr item = select.items().get(i);
      if (item instanceof Expr.Star star && outer != select) {
        sets.narrow(star);
      } else if (isArrayKeyForResult(select, item)) {
        Operand key = JsonRules.sortKey(translation.get(select.items().getFirst()));
        translation.set(item, Operand.of(key.sql().withAlias(item.alias())));
      } else if (!expands(item)) {
        Operand original = translation.get(item);
        Operand value = convert(select, i, original);
        boolean grouped = groupReferences.contains(item.alias()) && padding.length(item) == 0;
        if (grouped
            && value != original
            && !groups.prepareConversion(select, item, original.sql())) {
          value = original;
        }
        if (value != original) {
          positionKeys
              .getOrDefault(String.valueOf(i + 1), List.of())
              .forEach(key -> translation.set(key, Operand.of(original.sql().withAlias(""))));
        }
        String name = names.of(item);
        String alias = result ? name : conflicts.rename(name);
        boolean implied =
            item.alias().isEmpty() && (!named || (value == original && isSelfNamed(item, name)));
        if (!implied
            && outerNames.contains(CaseConflicts.fold(name))
            && (!groupReferences.contains(name) || groups.needsRenaming(select, item, name))) {
          alias = scopes.hide(select, i, alias);
          if (groupReferences.contains(name)) {
            scopes.addGroupKey(select, Fragment.column(List.of(alias)));
          }
          temporary.putIfAbsent(name, alias);
        } else {
          implied |= item.alias().isEmpty() && hidesOuterColumn(select, item, name);
        }
        translation.set(
            item, implied ? value : Operand.of(value.sql().withAlias(alias), value.kind()));
      }
    }
    if (!temporary.isEmpty()) {
      scopes.renameKeys(select, temporary);
    }
    select.modifiers().stream()
        .filter(Query.OrderBy.class::isInstance)
        .forEach(order -> resolveKeys(select, (Query.OrderBy) order));
    stars.warnOfRepeatedNames(select);
    Fragment rewritten = scopes.complete(select, stars.rewrite(select));
    return RecursiveStars.mayRound(select)
        ? new RecursiveScales(translation, conflicts, select).convert(rewritten)
        : rewritten;
  }

  /** A volatile result cannot be computed a second time as its own sort key. */
  private boolean isArrayKeyForResult(Query.Select select, Expr item) {
    Expr first = select.items().getFirst();
    return item.alias().startsWith(ARRAY_KEY)
        && item != first
        && names.of(first).equals(AliasScopes.findName(item))
        && first.findAll(Expr.Call.class).stream()
            .noneMatch(call -> call.name().matches("random.*|.*uuid.*|nextval"));
  }

  /** The model expander names a measure. */
  static boolean expands(Expr item) {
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
      if (key instanceof Expr.Column column && column.path().size() == 1) {
        references.add(column.path().getFirst());
      }
    }
    return references;
  }

  private Operand convert(Query.Select select, int index, Operand value) {
    Query outer = outermost(select);
    Expr item = select.items().get(index);
    if (padding.length(item) > 0) {
      return select == root ? padding.pad(item) : padding.requireFull(item);
    }
    if (isAnchor(select)) {
      return value.unbounded();
    }
    return outer == select && !sets.mayWidenStar(select, item) ? value : value.narrowed();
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
      if (key instanceof Expr.Other && key.children().size() == 1) {
        resolveCollated(select, key, positions);
      }
      String name =
          key instanceof Expr.Column column && column.path().size() == 1
              ? column.path().getFirst()
              : "";
      Set<String> variants = spellings.getOrDefault(CaseConflicts.fold(name), Set.of());
      Integer position = positions.get(name);
      Operand item = findItem(select, key, position);
      if (item != null && item.kind() == Kind.JSON) {
        translation.set(key, JsonRules.sortKey(item));
      } else if (position == null && !variants.isEmpty()) {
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

  /** With COLLATE, a name denotes an input column, but DuckDB would prefer a result column. */
  private void resolveCollated(Query.Select select, Expr key, Map<String, Integer> positions) {
    Node operand = key.children().getFirst();
    String name = AliasScopes.findName(operand);
    Integer position = name == null ? null : positions.get(name);
    // The key must still match its copy in GROUP BY.
    if (position != null
        && select.groupBy().stream().noneMatch(key::isSameAs)
        && !key.isSameAs(select.items().get(position - 1))) {
      Fragment input = Fragment.operation(Operator.COALESCE, translation.get(operand).sql());
      translation.set(operand, Operand.of(input));
      translation.set(key, Operand.of(translation.rebuild(key)));
    }
  }

  /** Returns the result column that a key of ORDER BY denotes by its name or number. */
  private @Nullable Operand findItem(Query.Select select, Expr key, @Nullable Integer named) {
    int position = named == null ? 0 : named;
    if (key instanceof Expr.Literal number
        && number.text().matches("\\d{1,4}")
        && !CaseConflicts.hasStar(select)) {
      position = Integer.parseInt(number.text());
    }
    return position < 1 || position > select.items().size()
        ? null
        : translation.get(select.items().get(position - 1));
  }
}
