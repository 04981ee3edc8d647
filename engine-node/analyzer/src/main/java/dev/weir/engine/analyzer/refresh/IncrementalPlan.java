package dev.weir.engine.analyzer.refresh;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a query's result follows from its earlier result and the rows appended to its only table. For
 * a filter or projection, the result for the new rows is appended. For an additive aggregate, it is
 * merged with the stored groups. Immutable.
 *
 * @param merges how each column of an aggregate is merged; empty for a filter or projection
 * @param obstacle why the query needs a full refresh; null if it does not
 */
public record IncrementalPlan(List<Merge> merges, @Nullable String obstacle) {
  /** How the stored and the new value of an aggregate's column are combined. */
  public enum Merge {
    GROUP,
    SUM,
    MIN,
    MAX
  }

  private static final Map<String, Merge> AGGREGATES =
      Map.of(
          "count_star",
          Merge.SUM,
          "count",
          Merge.SUM,
          "sum",
          Merge.SUM,
          "min",
          Merge.MIN,
          "max",
          Merge.MAX);

  /** The types whose values a table stores with the same equality and order. */
  private static final Pattern STORED_EXACTLY =
      Pattern.compile(
          "BOOLEAN|U?(TINYINT|SMALLINT|INTEGER|BIGINT)|HUGEINT|DECIMAL\\(\\d+,\\d+\\)|FLOAT|DOUBLE"
              + "|VARCHAR|BLOB|UUID|DATE|TIME|TIMESTAMP( WITH TIME ZONE)?");

  /** Analyzes the syntax of a query and of its views and policies. */
  public static IncrementalPlan of(RefreshQuery query) {
    Query.Select aggregate =
        query.statement().root() instanceof Query.Select select && isAggregate(select)
            ? select
            : null;
    Optional<String> obstacle =
        query
            .volatility()
            .or(
                () ->
                    query.foreignSources().keySet().stream()
                        .findFirst()
                        .map(name -> "the query reads the foreign table " + name))
            .or(
                () ->
                    findUnsupported(query, aggregate != null).map(part -> "the query uses " + part))
            .or(() -> aggregate == null ? Optional.empty() : checkGroups(query, aggregate));
    List<Merge> merges =
        aggregate == null
            ? List.of()
            : aggregate.items().stream().map(IncrementalPlan::merge).toList();
    return new IncrementalPlan(merges, obstacle.orElse(null));
  }

  /** Returns this plan, or a plan with an obstacle if the result's types cannot be merged. */
  public IncrementalPlan withColumns(List<Map.Entry<String, String>> columns) {
    for (int i = 0; obstacle == null && i < merges.size(); i++) {
      String name = columns.get(i).getKey();
      String type = columns.get(i).getValue();
      if (!STORED_EXACTLY.matcher(type).matches()) {
        return new IncrementalPlan(merges, "the column " + name + " has the type " + type);
      }
      if (merges.get(i) == Merge.SUM && (type.equals("DOUBLE") || type.equals("FLOAT"))) {
        return new IncrementalPlan(
            merges,
            "the column "
                + name
                + " is a floating-point sum, which depends on the order of the rows; cast its argument to DECIMAL");
      }
    }
    return this;
  }

  private static boolean isAggregate(Query.Select select) {
    return select.grouping() != Query.Grouping.NONE
        || select.items().stream().anyMatch(item -> merge(item) != Merge.GROUP);
  }

  /** PostgreSQL's dialect converts the type of a sum, and takes that type from a min or max. */
  private static Expr aggregateOf(Expr item) {
    return item instanceof Expr.Call call
            && call.name().matches("pg_op_(sum|checked_(total|aggregate)(_once)?)")
            && !call.arguments().isEmpty()
            && call.arguments().getFirst() instanceof Expr.Call sum
            && sum.name().equals("sum")
        ? sum
        : item;
  }

  private static Merge merge(Expr item) {
    return aggregateOf(item) instanceof Expr.Call call && !call.window()
        ? AGGREGATES.getOrDefault(call.name(), Merge.GROUP)
        : Merge.GROUP;
  }

  private static Optional<String> findUnsupported(RefreshQuery query, boolean aggregate) {
    Stream<Optional<String>> views =
        query.resolution().views().stream()
            .map(view -> findUnsupported(view.definition().statement(), false))
            .map(part -> part.map(name -> "a view with " + name));
    Stream<Optional<String>> policies =
        query.policies().stream()
            .map(policy -> RowExpressions.findUnsupported(policy.root()))
            .map(
                part ->
                    part.map(
                        name -> "a row filter or column mask that is not a simple expression"));
    return findUnsupported(query.statement(), aggregate)
        .or(() -> Stream.concat(views, policies).flatMap(Optional::stream).findFirst());
  }

  private static Optional<String> findUnsupported(ParsedStatement statement, boolean aggregate) {
    if (!(statement.root() instanceof Query.Select select)) {
      return Optional.of("a set operation");
    }
    if (!select.ctes().isEmpty()) {
      return Optional.of("WITH");
    }
    TableReference table = statement.tables().get(select.from());
    if (table == null || table.atUnit() != null || !select.from().columnAliases().isEmpty()) {
      return Optional.of("a FROM clause other than one table or view");
    }
    if (!select.modifiers().stream().allMatch(Query.OrderBy.class::isInstance)) {
      return Optional.of("DISTINCT, LIMIT or OFFSET");
    }
    if (!aggregate && isAggregate(select)) {
      return Optional.of("an aggregate");
    }
    if (select.having() != null || select.qualify() != null || select.isSampled()) {
      return Optional.of(
          select.having() != null ? "HAVING" : select.isSampled() ? "SAMPLE" : "QUALIFY");
    }
    List<Node> expressions = new ArrayList<>(Stream.ofNullable(select.where()).toList());
    expressions.addAll(aggregate ? select.groupBy() : select.modifiers());
    for (Expr item : select.items()) {
      if (merge(item) == Merge.GROUP) {
        expressions.add(item);
      } else if (aggregateOf(item) instanceof Expr.Call call && isPlainCall(call)) {
        expressions.addAll(call.children());
      } else {
        return Optional.of("an aggregate with DISTINCT, ORDER BY or several arguments");
      }
    }
    return expressions.stream()
        .flatMap(each -> RowExpressions.findUnsupported(each).stream())
        .findFirst();
  }

  private static boolean isPlainCall(Expr.Call call) {
    return !call.modified() && call.path().size() == 1 && call.arguments().size() <= 1;
  }

  /** Checks that the columns which are not aggregates identify a group, and nothing more. */
  private static Optional<String> checkGroups(RefreshQuery query, Query.Select select) {
    List<Expr> items = select.items();
    List<Expr> keys = items.stream().filter(item -> merge(item) == Merge.GROUP).toList();
    Set<String> aggregates =
        items.stream()
            .filter(item -> merge(item) != Merge.GROUP)
            .map(IncrementalPlan::alias)
            .collect(Collectors.toSet());
    if (items.stream().anyMatch(item -> !item.findAll(Expr.Star.class).isEmpty())) {
      return Optional.of("the query uses * or COLUMNS in an aggregate");
    }
    if (keys.stream()
        .flatMap(key -> key.findAll(Expr.Column.class).stream())
        .flatMap(column -> column.path().stream())
        .anyMatch(name -> aggregates.contains(name.toLowerCase(Locale.ROOT)))) {
      return Optional.of("a column is computed from an aggregate");
    }
    if (select.grouping() == Query.Grouping.SETS) {
      return Optional.of("the query uses grouping sets");
    }
    if (select.grouping() == Query.Grouping.ALL && !select.modifiers().isEmpty()) {
      // A sort expression that is not selected could become a grouping key.
      return Optional.of("the query uses ORDER BY with GROUP BY ALL");
    }
    Set<String> inputs = inputNames(query);
    return select.groupBy().stream().allMatch(group -> isSelected(group, keys, inputs))
        ? Optional.empty()
        : Optional.of("a GROUP BY expression is not a column of the result");
  }

  private static boolean isSelected(Expr group, List<Expr> keys, Set<String> inputs) {
    if (group instanceof Expr.Literal) {
      // A position in the select list, or a value that is the same in all rows.
      return true;
    }
    List<String> path = group instanceof Expr.Column column ? column.path() : List.of();
    // In GROUP BY, an input column takes precedence over an alias of the same name.
    String name = path.size() == 1 ? path.getFirst().toLowerCase(Locale.ROOT) : null;
    return keys.stream()
        .anyMatch(
            key -> key.isSameAs(group) || (alias(key).equals(name) && !inputs.contains(name)));
  }

  /** Returns the names that may refer to the input: its columns, and the input itself. */
  private static Set<String> inputNames(RefreshQuery query) {
    return Stream.concat(
            query.resolution().relations().values().stream()
                .flatMap(
                    relation ->
                        Stream.concat(
                            relation.columns().stream(), Stream.of(relation.name().name()))),
            query.statement().references().stream().map(TableReference::alias))
        .map(name -> name.toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }

  private static String alias(Expr item) {
    return item.alias().toLowerCase(Locale.ROOT);
  }
}
