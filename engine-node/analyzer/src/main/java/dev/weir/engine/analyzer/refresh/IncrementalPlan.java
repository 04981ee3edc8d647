package dev.weir.engine.analyzer.refresh;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SyntaxTree;
import dev.weir.engine.analyzer.parse.TableReference;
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

  private static final List<String> OTHER_CLAUSES = List.of("having", "qualify", "sample");

  /** Analyzes the syntax of a query and of its views and policies. */
  public static IncrementalPlan of(RefreshQuery query) {
    JsonNode root = query.statement().root();
    boolean aggregate = isAggregate(root);
    Optional<String> obstacle =
        query
            .volatility()
            .or(() -> findUnsupported(query, aggregate).map(part -> "the query uses " + part))
            .or(() -> aggregate ? checkGroups(query) : Optional.empty());
    List<Merge> merges =
        aggregate
            ? root.path("select_list").valueStream().map(IncrementalPlan::merge).toList()
            : List.of();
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

  private static boolean isAggregate(JsonNode select) {
    return !select.path("group_sets").isEmpty()
        || isGroupByAll(select)
        || select.path("select_list").valueStream().anyMatch(item -> merge(item) != Merge.GROUP);
  }

  private static boolean isGroupByAll(JsonNode select) {
    return SyntaxTree.text(select, "aggregate_handling").equals("FORCE_AGGREGATES");
  }

  private static Merge merge(JsonNode item) {
    return SyntaxTree.text(item, "class").equals("FUNCTION")
        ? AGGREGATES.getOrDefault(RowExpressions.functionName(item), Merge.GROUP)
        : Merge.GROUP;
  }

  private static Optional<String> findUnsupported(RefreshQuery query, boolean aggregate) {
    Stream<Optional<String>> views =
        query.resolution().views().stream()
            .map(view -> findUnsupported(view.definition().statement(), false))
            .map(part -> part.map(name -> "a view with " + name));
    Stream<Optional<String>> policies =
        query.policies().stream()
            .map(policy -> RowExpressions.findUnsupported(policy.root().path("select_list")))
            .map(
                part ->
                    part.map(
                        name -> "a row filter or column mask that is not a simple expression"));
    return findUnsupported(query.statement(), aggregate)
        .or(() -> Stream.concat(views, policies).flatMap(Optional::stream).findFirst());
  }

  private static Optional<String> findUnsupported(ParsedStatement statement, boolean aggregate) {
    JsonNode select = statement.root();
    if (!SyntaxTree.text(select, "type").equals("SELECT_NODE")) {
      return Optional.of("a set operation");
    }
    if (!select.path("cte_map").path("map").isEmpty()) {
      return Optional.of("WITH");
    }
    JsonNode from = select.path("from_table");
    TableReference table = statement.tables().get(from);
    if (table == null || table.atUnit() != null || !from.path("column_name_alias").isEmpty()) {
      return Optional.of("a FROM clause other than one table or view");
    }
    for (JsonNode modifier : select.path("modifiers")) {
      if (!SyntaxTree.text(modifier, "type").equals("ORDER_MODIFIER")) {
        return Optional.of("DISTINCT, LIMIT or OFFSET");
      }
    }
    if (!aggregate && isAggregate(select)) {
      return Optional.of("an aggregate");
    }
    List<JsonNode> expressions = new ArrayList<>(List.of(select.path("where_clause")));
    expressions.add(select.path(aggregate ? "group_expressions" : "modifiers"));
    for (JsonNode item : select.path("select_list")) {
      if (merge(item) == Merge.GROUP) {
        expressions.add(item);
      } else if (isPlainCall(item)) {
        expressions.addAll(List.of(item.path("arguments"), item.path("filter")));
      } else {
        return Optional.of("an aggregate with DISTINCT, ORDER BY or several arguments");
      }
    }
    return OTHER_CLAUSES.stream()
        .filter(select::hasNonNull)
        .map(clause -> clause.toUpperCase(Locale.ROOT))
        .findFirst()
        .or(
            () ->
                expressions.stream()
                    .flatMap(each -> RowExpressions.findUnsupported(each).stream())
                    .findFirst());
  }

  private static boolean isPlainCall(JsonNode call) {
    return !call.path("distinct").asBoolean()
        && !call.path("export_state").asBoolean()
        && SyntaxTree.text(call, "schema").isEmpty()
        && call.path("order_bys").path("orders").isEmpty()
        && call.path("arguments").size() <= 1;
  }

  /** Checks that the columns which are not aggregates identify a group, and nothing more. */
  private static Optional<String> checkGroups(RefreshQuery query) {
    JsonNode select = query.statement().root();
    List<JsonNode> items = select.path("select_list").valueStream().toList();
    List<JsonNode> keys = items.stream().filter(item -> merge(item) == Merge.GROUP).toList();
    Set<String> aggregates =
        items.stream()
            .filter(item -> merge(item) != Merge.GROUP)
            .map(IncrementalPlan::alias)
            .collect(Collectors.toSet());
    if (RowExpressions.expressions(select.path("select_list")).stream()
        .anyMatch(node -> SyntaxTree.text(node, "class").equals("STAR"))) {
      return Optional.of("the query uses * or COLUMNS in an aggregate");
    }
    if (keys.stream()
        .flatMap(key -> RowExpressions.expressions(key).stream())
        .flatMap(node -> SyntaxTree.texts(node, "column_names").stream())
        .anyMatch(name -> aggregates.contains(name.toLowerCase(Locale.ROOT)))) {
      return Optional.of("a column is computed from an aggregate");
    }
    JsonNode groups = select.path("group_expressions");
    JsonNode sets = select.path("group_sets");
    if (sets.size() > 1 || sets.path(0).size() != groups.size()) {
      return Optional.of("the query uses grouping sets");
    }
    if (isGroupByAll(select) && !select.path("modifiers").isEmpty()) {
      // A sort expression that is not selected could become a grouping key.
      return Optional.of("the query uses ORDER BY with GROUP BY ALL");
    }
    Set<String> inputs = inputNames(query);
    return groups.valueStream().allMatch(group -> isSelected(group, keys, inputs))
        ? Optional.empty()
        : Optional.of("a GROUP BY expression is not a column of the result");
  }

  private static boolean isSelected(JsonNode group, List<JsonNode> keys, Set<String> inputs) {
    if (SyntaxTree.text(group, "class").equals("CONSTANT")) {
      // A position in the select list, or a value that is the same in all rows.
      return true;
    }
    JsonNode normal = RowExpressions.normalize(group);
    List<String> path = SyntaxTree.texts(group, "column_names");
    // In GROUP BY, an input column takes precedence over an alias of the same name.
    String name = path.size() == 1 ? path.getFirst().toLowerCase(Locale.ROOT) : null;
    return keys.stream()
        .anyMatch(
            key ->
                RowExpressions.normalize(key).equals(normal)
                    || (alias(key).equals(name) && !inputs.contains(name)));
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

  private static String alias(JsonNode item) {
    return SyntaxTree.text(item, "alias").toLowerCase(Locale.ROOT);
  }
}
