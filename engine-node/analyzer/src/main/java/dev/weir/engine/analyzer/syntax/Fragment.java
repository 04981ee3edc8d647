package dev.weir.engine.analyzer.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A part of a syntax tree that a {@link TreeEditor} puts in the place of a node. Names and literals
 * are values of the tree, so they need no quoting. Immutable.
 */
public final class Fragment {
  public static final Fragment NULL = literal(Expr.LiteralKind.NULL_LITERAL, "");

  final JsonNode json;

  Fragment(JsonNode json) {
    this.json = json;
  }

  public static Fragment literal(Expr.LiteralKind kind, String text) {
    ObjectNode json = expression("CONSTANT", "VALUE_CONSTANT");
    json.putObject("literal").put("kind", kind.name()).put("text", text);
    return new Fragment(json);
  }

  public static Fragment string(String text) {
    return literal(Expr.LiteralKind.STRING, text);
  }

  public static Fragment integer(long value) {
    return literal(Expr.LiteralKind.INTEGER, Long.toString(value));
  }

  public static Fragment column(List<String> path) {
    ObjectNode json = expression("COLUMN_REF", "COLUMN_REF");
    path.forEach(json.putArray("column_names")::add);
    return new Fragment(json);
  }

  /** Returns {@code qualifier.*}. */
  public static Fragment star(String qualifier) {
    return new Fragment(expression("STAR", "STAR").put("relation_name", qualifier));
  }

  public static Fragment call(String name, Fragment... arguments) {
    return call(name, List.of(arguments));
  }

  public static Fragment call(String name, List<Fragment> arguments) {
    ObjectNode json = expression("FUNCTION", "FUNCTION");
    json.putObject("order_bys").put("type", "ORDER_MODIFIER").putArray("orders");
    return new Fragment(json).withName(name).withArguments(arguments);
  }

  /** Returns a binary operator that DuckDB treats as a function, such as {@code +}. */
  public static Fragment infix(Fragment left, String symbol, Fragment right) {
    return new Fragment(call(symbol, left, right).copy().put("is_operator", true));
  }

  /** Returns an operation other than BETWEEN, with operands as in {@link Expr.Operation}. */
  public static Fragment operation(Operator operator, List<Fragment> operands) {
    boolean conjunction = operator == Operator.AND || operator == Operator.OR;
    if (operator.isComparison()) {
      ObjectNode json = expression("COMPARISON", operator.jsonType());
      json.set("left", operands.getFirst().unaliased());
      return new Fragment(json.set("right", operands.getLast().unaliased()));
    }
    ObjectNode json = expression(conjunction ? "CONJUNCTION" : "OPERATOR", operator.jsonType());
    ArrayNode children = json.putArray("children");
    operands.forEach(operand -> children.add(operand.unaliased()));
    return conjunction && operands.size() == 1 ? operands.getFirst() : new Fragment(json);
  }

  public static Fragment operation(Operator operator, Fragment... operands) {
    return operation(operator, List.of(operands));
  }

  public static Fragment type(String name, int... parameters) {
    return type(name, IntStream.of(parameters).mapToObj(Fragment::integer).toList());
  }

  public static Fragment listType(Fragment element) {
    return type("list", List.of(element));
  }

  private static Fragment type(String name, List<Fragment> parameters) {
    ObjectNode json = expression("TYPE", "TYPE").put("type_name", name);
    json.putObject("qualified_name").putArray("path").add(name);
    ArrayNode children = json.putArray("children");
    parameters.forEach(parameter -> children.add(parameter.json));
    return new Fragment(json);
  }

  public Fragment cast(Fragment type) {
    ObjectNode cast = expression("CAST", "OPERATOR_CAST").set("child", unaliased());
    return new Fragment(cast.set("type_expr", type.json));
  }

  /** Names an expression or FROM item. An empty alias removes the name. */
  public Fragment withAlias(String alias) {
    return new Fragment(copy().put("alias", alias));
  }

  /** Names the leading columns of a FROM item. */
  public Fragment withColumnAliases(List<String> aliases) {
    ObjectNode copy = copy();
    aliases.forEach(copy.putArray("column_name_alias")::add);
    return new Fragment(copy);
  }

  /** Replaces the qualified name of a call, and retains clauses such as FILTER and OVER. */
  public Fragment withName(String name) {
    ObjectNode copy = copy().put("function_name", name).put("schema", "").put("catalog", "");
    copy.putObject("qualified_name").putArray("path").add(name);
    return new Fragment(copy);
  }

  /** Replaces the arguments of a call with positional ones. */
  public Fragment withArguments(List<Fragment> arguments) {
    ObjectNode copy = copy();
    ArrayNode array = copy.putArray("arguments");
    arguments.forEach(
        each -> array.addObject().put("name", "").set("expression", each.unaliased()));
    return new Fragment(copy);
  }

  /** Replaces the EXCLUDE list of a star. */
  public Fragment withExcluded(Collection<String> columns) {
    ObjectNode copy = copy();
    columns.forEach(copy.putArray("exclude_list")::add);
    return new Fragment(copy);
  }

  /** Turns a star into {@code COLUMNS(*)}, which repeats the enclosing call for each column. */
  public Fragment asColumns() {
    return new Fragment(copy().put("columns", true));
  }

  /** Returns a scalar subquery for the column of this query at a zero-based position. */
  public Fragment selectColumn(int index) {
    List<String> names = IntStream.rangeClosed(0, index).mapToObj(i -> "_column" + i).toList();
    ObjectNode subquery =
        expression("SUBQUERY", "SUBQUERY")
            .put("subquery_type", "SCALAR")
            .put("comparison_type", "INVALID");
    subquery.putObject("subquery").set("node", select(column(List.of(names.getLast())), names));
    return new Fragment(subquery);
  }

  /** Returns a query for the rows of this one, with a new name for each column that is a key. */
  public Fragment selectRenamed(Map<String, String> names) {
    ObjectNode star = expression("STAR", "STAR");
    ArrayNode entries = star.putArray("rename_list");
    names.forEach(
        (from, to) -> entries.addObject().put("value", to).putObject("key").put("column", from));
    return new Fragment(select(new Fragment(star), List.of()));
  }

  /** Returns a query that applies a function to each column of this one, and retains the names. */
  public Fragment selectEach(String function) {
    return new Fragment(select(call(function, star("").asColumns()), List.of()));
  }

  /** Returns a query that applies a function to the leading columns of this one. */
  public Fragment selectEach(String function, int count) {
    List<String> names = IntStream.range(0, count).mapToObj(i -> "_column" + i).toList();
    return new Fragment(select(NULL, names))
        .withItems(names.stream().map(name -> call(function, column(List.of(name)))).toList());
  }

  private ObjectNode select(Fragment item, List<String> names) {
    ObjectNode from = SyntaxTree.JSON.createObjectNode().put("type", "SUBQUERY");
    from.putObject("subquery").set("node", json);
    ObjectNode select = SyntaxTree.JSON.createObjectNode();
    select.put("type", "SELECT_NODE").put("aggregate_handling", "STANDARD_HANDLING");
    select.putObject("cte_map");
    select.putArray("select_list").add(item.json);
    select.set("from_table", new Fragment(from).withAlias("_rows").withColumnAliases(names).json);
    return select;
  }

  /** Returns a query over the rows of this one, whose leading columns get new names. */
  public Fragment selectItems(List<Fragment> items, List<String> names) {
    return new Fragment(select(NULL, names)).withItems(items);
  }

  /** Returns the column of the FROM clause at a zero-based position. */
  public static Fragment position(int index) {
    return new Fragment(
        expression("POSITIONAL_REFERENCE", "POSITIONAL_REFERENCE").put("index", index + 1));
  }

  /** Returns a FROM item that reads a table. */
  public static Fragment table(String name) {
    ObjectNode json =
        SyntaxTree.JSON.createObjectNode().put("type", "BASE_TABLE").put("table_name", name);
    json.putObject("qualified_name").putArray("path").add(name);
    return new Fragment(json);
  }

  /** Returns a SELECT of this expression alone. */
  Fragment selected() {
    ObjectNode select = SyntaxTree.JSON.createObjectNode();
    select.put("type", "SELECT_NODE").put("aggregate_handling", "STANDARD_HANDLING");
    select.putObject("cte_map");
    select.putArray("select_list").add(unaliased());
    select.putObject("from_table").put("type", "EMPTY");
    return new Fragment(select);
  }

  /** Replaces the WHERE clause of a SELECT. */
  public Fragment withWhere(Fragment condition) {
    return new Fragment(copy().set("where_clause", condition.json));
  }

  /** Adds a key to a SELECT whose GROUP BY is a plain list. */
  public Fragment withGroupKey(Fragment key) {
    ObjectNode copy = copy();
    ArrayNode keys = copy.putArray("group_expressions");
    json.path("group_expressions").forEach(keys::add);
    keys.add(key.unaliased());
    IntStream.range(0, keys.size()).forEach(copy.putArray("group_sets").addArray()::add);
    return new Fragment(copy);
  }

  /** Replaces the common table expressions of a query. */
  public Fragment withCtes(List<Fragment> ctes) {
    ObjectNode copy = copy();
    ArrayNode array = copy.putObject("cte_map").putArray("map");
    ctes.forEach(cte -> array.add(cte.json));
    return new Fragment(copy);
  }

  /** Replaces the select list of a SELECT. */
  public Fragment withItems(List<Fragment> items) {
    ObjectNode copy = copy();
    ArrayNode array = copy.putArray("select_list");
    items.forEach(item -> array.add(item.json));
    return new Fragment(copy);
  }

  /** Sorts the input of an aggregate by its first argument, if it has DISTINCT and no ORDER BY. */
  public Fragment withDistinctSorted() {
    JsonNode orders = json.path("order_bys").path("orders");
    if (!json.path("distinct").asBoolean() || !orders.isArray() || !orders.isEmpty()) {
      return this;
    }
    ObjectNode copy = copy();
    copy.putObject("order_bys")
        .put("type", "ORDER_MODIFIER")
        .putArray("orders")
        .addObject()
        .put("type", "ORDER_DEFAULT")
        .put("null_order", "ORDER_DEFAULT")
        .set("expression", json.path("arguments").path(0).path("expression"));
    return new Fragment(copy);
  }

  /** Removes DISTINCT from the call of an aggregate. */
  public Fragment withoutDistinct() {
    return new Fragment(copy().put("distinct", false));
  }

  /** Makes NULLS FIRST the default of the descending keys of an ORDER BY or a window call. */
  public Fragment withNullsLargest() {
    ObjectNode copy = copy();
    for (String field : List.of("orders", "arg_orders")) {
      if (json.has(field)) {
        ArrayNode keys = copy.putArray(field);
        for (JsonNode key : json.path(field)) {
          boolean implicit =
              key.path("type").asText().equals("DESCENDING")
                  && key.path("null_order").asText().equals("ORDER_DEFAULT");
          keys.add(implicit ? new Fragment(key).copy().put("null_order", "NULLS FIRST") : key);
        }
      }
    }
    return new Fragment(copy);
  }

  private JsonNode unaliased() {
    return json.path("alias").asText().isEmpty() ? json : copy().put("alias", "");
  }

  private ObjectNode copy() {
    return SyntaxTree.JSON.createObjectNode().setAll((ObjectNode) json);
  }

  private static ObjectNode expression(String category, String type) {
    return SyntaxTree.JSON.createObjectNode().put("class", category).put("type", type);
  }
}
