package dev.weir.engine.analyzer.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the JSON of one node, whose children are already converted. Fails if a required child is
 * missing or of another kind, so that a changed format cannot hide a part of a query.
 */
final class NodeReader {
  private final Map<JsonNode, Node> nodes;
  private final Origin origin;
  private final JsonNode json;

  private NodeReader(Map<JsonNode, Node> nodes, Origin origin) {
    this.nodes = nodes;
    this.origin = origin;
    this.json = origin.json;
  }

  /** Converts a tree from the leaves up. Iterative, because trees can be very deep. */
  static Query read(JsonNode root) {
    // In breadth-first order, the children of each node are consecutive.
    List<JsonNode> order = new ArrayList<>(List.of(root));
    List<Integer> firstChild = new ArrayList<>(List.of(1));
    for (int i = 0; i < order.size(); i++) {
      addChildren(order.get(i), order);
      firstChild.add(order.size());
    }
    Map<JsonNode, Node> nodes = new IdentityHashMap<>(order.size());
    for (int i = order.size() - 1; i >= 0; i--) {
      List<Node> children =
          map(order.subList(firstChild.get(i), firstChild.get(i + 1)), nodes::get);
      Node node = new NodeReader(nodes, new Origin(order.get(i), children)).convert();
      children.forEach(child -> child.origin().parent = node);
      nodes.put(order.get(i), node);
    }
    return (Query) nodes.get(root);
  }

  private static void addChildren(JsonNode container, List<JsonNode> found) {
    for (JsonNode value : container) {
      if (isNode(value)) {
        found.add(value);
      } else if (!value.isEmpty()) {
        addChildren(value, found);
      }
    }
  }

  static boolean isNode(JsonNode json) {
    return json.isObject() && converterOf(json) != null;
  }

  /** Recognizes a node by the fields that all kinds of its category have, even unknown kinds. */
  private static @Nullable Function<NodeReader, Node> converterOf(JsonNode json) {
    if (json.has("cte_map")) {
      return NodeReader::query;
    } else if (json.has("class")) {
      return json.has("function_name") ? NodeReader::call : NodeReader::expression;
    } else if (json.has("sample") && json.has("alias")) {
      return NodeReader::fromItem;
    } else if (json.path("value").has("query_node")) {
      return NodeReader::cte;
    }
    return json.path("type").asText().endsWith("_MODIFIER") ? NodeReader::modifier : null;
  }

  private Node convert() {
    return Objects.requireNonNull(converterOf(json), "unrecognized syntax tree").apply(this);
  }

  private Query query() {
    List<Query.Cte> ctes = list(json.path("cte_map").path("map"), Query.Cte.class);
    return switch (text("type")) {
      case "SELECT_NODE" ->
          new Query.Select(
              origin,
              ctes,
              exprs("select_list"),
              child("from_table", FromItem.class),
              optional("where_clause"),
              grouping(),
              exprs("group_expressions"),
              optional("having"),
              optional("qualify"),
              list(json.path("modifiers"), Query.Modifier.class));
      case "SET_OPERATION_NODE" ->
          new Query.SetOperation(
              origin,
              ctes,
              text("setop_type").startsWith("UNION"),
              is("setop_type", "UNION_BY_NAME"),
              list(json.path("children"), Query.class));
      case "RECURSIVE_CTE_NODE" ->
          new Query.Recursive(
              origin, ctes, child("left", Query.class), child("right", Query.class));
      default -> new Query.Other(origin, ctes);
    };
  }

  private Query.Grouping grouping() {
    JsonNode sets = json.path("group_sets");
    if (!is("aggregate_handling", "STANDARD_HANDLING")) {
      return Query.Grouping.ALL;
    } else if (sets.size() > 1 || sets.path(0).size() != json.path("group_expressions").size()) {
      return Query.Grouping.SETS;
    }
    return sets.isEmpty() ? Query.Grouping.NONE : Query.Grouping.LIST;
  }

  private Query.Cte cte() {
    Query query = node(json.path("value").path("query_node"), Query.class);
    return new Query.Cte(origin, text("key"), strings(json.path("value").path("aliases")), query);
  }

  private Query.Modifier modifier() {
    if (is("type", "ORDER_MODIFIER")) {
      return new Query.OrderBy(origin, exprs("orders", "expression"));
    }
    return is("type", "LIMIT_MODIFIER") && is("limit_type", "ROW_COUNT")
        ? new Query.Limit(origin, optional("limit"), optional("offset"))
        : new Query.OtherModifier(origin);
  }

  private FromItem fromItem() {
    return switch (text("type")) {
      case "BASE_TABLE" -> {
        JsonNode at = json.path("at_clause");
        Expr version = at.isObject() ? node(at.path("expr"), Expr.class) : null;
        yield new FromItem.Table(origin, path(), at.path("unit").textValue(), version);
      }
      case "JOIN" ->
          new FromItem.Join(
              origin,
              constant(json.path("join_type"), FromItem.JoinType.OTHER),
              constant(json.path("ref_type"), FromItem.Pairing.OTHER),
              child("left", FromItem.class),
              child("right", FromItem.class),
              optional("condition"),
              strings(json.path("using_columns")));
      case "SUBQUERY" -> new FromItem.Subquery(origin, subquery());
      case "TABLE_FUNCTION" ->
          new FromItem.TableFunction(
              origin, child("function", Expr.Call.class), is("with_ordinality", "WITH_ORDINALITY"));
      case "EXPRESSION_LIST" ->
          new FromItem.Values(origin, map(json.path("values"), row -> list(row, Expr.class)));
      case "PIVOT" -> new FromItem.Pivot(origin, child("source", FromItem.class));
      case "SHOW_REF" -> {
        boolean describes = is("show_type", "DESCRIBE") || is("show_type", "SUMMARY");
        yield new FromItem.Show(origin, describes && json.hasNonNull("query"));
      }
      case "EMPTY" -> new FromItem.Empty(origin);
      default -> new FromItem.Other(origin);
    };
  }

  private Expr expression() {
    return switch (text("class")) {
      case "COLUMN_REF" -> new Expr.Column(origin, strings(json.path("column_names")));
      case "POSITIONAL_REFERENCE" -> new Expr.Positional(origin);
      case "STAR" -> star();
      case "CONSTANT" ->
          new Expr.Literal(
              origin,
              constant(json.path("literal").path("kind"), Expr.LiteralKind.OTHER),
              json.path("literal").path("text").asText());
      case "PARAMETER" -> new Expr.Parameter(origin, text("identifier"));
      case "CONJUNCTION", "OPERATOR" -> operation(exprs("children"));
      case "COMPARISON" -> operation(List.of(expr("left"), expr("right")));
      case "BETWEEN" -> operation(List.of(expr("input"), expr("lower"), expr("upper")));
      case "CASE" -> {
        List<Expr> results = new ArrayList<>(exprs("case_checks", "then_expr"));
        results.add(expr("else_expr"));
        yield new Expr.Case(origin, exprs("case_checks", "when_expr"), List.copyOf(results));
      }
      case "CAST" ->
          new Expr.Cast(
              origin, expr("child"), child("type_expr", Expr.TypeName.class), flag("try_cast"));
      case "TYPE" ->
          new Expr.TypeName(
              origin, String.join(".", path()).toUpperCase(Locale.ROOT), exprs("children"));
      case "LAMBDA" ->
          new Expr.Lambda(origin, expr("lhs"), expr("expr"), is("syntax_type", "SINGLE_ARROW"));
      case "SUBQUERY" ->
          new Expr.Subquery(origin, subquery(), text("subquery_type").endsWith("EXISTS"));
      default -> new Expr.Other(origin);
    };
  }

  private Expr operation(List<Expr> operands) {
    return new Expr.Operation(origin, Operator.of(text("type")), operands);
  }

  private Expr call() {
    boolean window = !is("class", "FUNCTION");
    JsonNode order = window ? json.path("arg_orders") : json.path("order_bys").path("orders");
    return new Expr.Call(
        origin,
        lower(json.path("function_name")),
        path(),
        exprs("arguments", "expression"),
        map(json.path("arguments"), argument -> argument.path("name").asText("")),
        optional(window ? "filter_expr" : "filter"),
        window,
        flag("distinct") || flag("export_state") || !order.isEmpty());
  }

  private Expr star() {
    Map<String, Expr> replaced = new HashMap<>();
    for (JsonNode entry : json.path("replace_list")) {
      replaced.put(lower(entry.path("key")), node(entry.path("value"), Expr.class));
    }
    Map<String, String> renamed = new HashMap<>();
    for (JsonNode entry : json.path("rename_list")) {
      renamed.put(lower(entry.path("key").path("column")), entry.path("value").asText());
    }
    return new Expr.Star(
        origin,
        text("relation_name"),
        flag("columns"),
        optional("expr"),
        map(json.path("exclude_list"), NodeReader::lower),
        !json.path("qualified_exclude_list").isEmpty(),
        Map.copyOf(replaced),
        Map.copyOf(renamed));
  }

  private Query subquery() {
    return node(json.path("subquery").path("node"), Query.class);
  }

  private List<String> path() {
    return strings(json.path("qualified_name").path("path"));
  }

  private Expr expr(String field) {
    return child(field, Expr.class);
  }

  private @Nullable Expr optional(String field) {
    return json.hasNonNull(field) ? expr(field) : null;
  }

  private List<Expr> exprs(String field) {
    return list(json.path(field), Expr.class);
  }

  private List<Expr> exprs(String field, String member) {
    return map(json.path(field), element -> node(element.path(member), Expr.class));
  }

  private <T> T child(String field, Class<T> type) {
    return node(json.path(field), type);
  }

  private <T> List<T> list(JsonNode array, Class<T> type) {
    return map(array, element -> node(element, type));
  }

  private <T> T node(JsonNode value, Class<T> type) {
    Node node = nodes.get(value);
    if (!type.isInstance(node)) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "this form of " + origin + " is not supported",
          "Rewrite the query without it.");
    }
    return type.cast(node);
  }

  private String text(String field) {
    return json.path(field).asText("");
  }

  private boolean is(String field, String value) {
    return text(field).equals(value);
  }

  private boolean flag(String field) {
    return json.path(field).asBoolean();
  }

  private static String lower(JsonNode name) {
    return name.asText().toLowerCase(Locale.ROOT);
  }

  private static <E extends Enum<E>> E constant(JsonNode name, E other) {
    Stream<E> known = Stream.of(other.getDeclaringClass().getEnumConstants());
    return known.filter(each -> each.name().equals(name.asText())).findAny().orElse(other);
  }

  static List<String> strings(JsonNode array) {
    return map(array, JsonNode::asText);
  }

  private static <T> List<T> map(Iterable<JsonNode> values, Function<JsonNode, T> converter) {
    List<T> converted = new ArrayList<>();
    values.forEach(value -> converted.add(converter.apply(value)));
    return List.copyOf(converted);
  }
}
