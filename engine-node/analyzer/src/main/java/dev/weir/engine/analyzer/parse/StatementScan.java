package dev.weir.engine.analyzer.parse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.SourcePosition;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.EditedText;
import dev.weir.sql.UserFunctions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Walks a syntax tree once to collect its table references and reject disallowed constructs.
 * Anything not known to be safe is rejected, so a node type added by a DuckDB upgrade causes an
 * error rather than a security hole. Iterative, because syntax trees can be very deep.
 */
final class StatementScan {
  private static final Set<String> TABLE_NODES =
      Set.of(
          "BASE_TABLE",
          "SUBQUERY",
          "JOIN",
          "TABLE_FUNCTION",
          "EXPRESSION_LIST",
          "EMPTY",
          "PIVOT",
          "SHOW_REF");
  private static final Set<String> QUERY_NODES =
      Set.of("SELECT_NODE", "SET_OPERATION_NODE", "RECURSIVE_CTE_NODE", "CTE_NODE");

  /**
   * Functions that Weir overrides with a macro. A qualified call would reach DuckDB's version and
   * return the name of an internal database.
   */
  private static final Set<String> CATALOG_FUNCTIONS =
      Set.of("current_database", "current_catalog");

  private record Visit(JsonNode node, Set<String> cteNames) {}

  private final SourceText source;
  private final EditedText edited;
  private final String sql;
  private final FunctionPolicy policy;
  private final Deque<Visit> pending = new ArrayDeque<>();
  private final Map<JsonNode, TableReference> tables = new IdentityHashMap<>();
  private final Set<String> userNames = new HashSet<>();
  private boolean repeatable = true;
  private boolean usesNumbers;

  StatementScan(String sql, EditedText edited, SourceText source, FunctionPolicy policy) {
    this.sql = sql;
    this.edited = edited;
    this.source = source;
    this.policy = policy;
  }

  Map<JsonNode, TableReference> tables() {
    return tables;
  }

  boolean repeatable() {
    return repeatable;
  }

  boolean usesNumbers() {
    return usesNumbers;
  }

  Set<String> userNames() {
    return Set.copyOf(userNames);
  }

  void scan(JsonNode root) {
    pending.push(new Visit(root, Set.of()));
    while (!pending.isEmpty()) {
      Visit visit = pending.pop();
      if (visit.node().isArray()) {
        visit.node().forEach(child -> push(child, visit.cteNames()));
      } else if (visit.node().isObject()) {
        scanObject(visit.node(), visit.cteNames());
      }
    }
  }

  private void scanObject(JsonNode node, Set<String> cteNames) {
    String type = SyntaxTree.text(node, "type");
    if (node.has("cte_map")) {
      scanQuery(node, type, cteNames);
      return;
    }
    if (!node.has("class")
        && (TABLE_NODES.contains(type) || (node.has("sample") && node.has("alias")))) {
      scanTable(node, type, cteNames);
      return;
    }
    if (node.has("function_name")) {
      scanFunction(node, policy.allowsExpression(SyntaxTree.text(node, "function_name")));
    } else if (type.equals("COLUMN_REF")) {
      scanColumn(node);
    }
    pushChildren(node, cteNames, "");
  }

  /**
   * Scans a query node. A common table expression (CTE) is visible to later CTEs and to the query
   * body. It is visible to itself only if it is recursive.
   */
  private void scanQuery(JsonNode node, String type, Set<String> outer) {
    if (!QUERY_NODES.contains(type)) {
      throw notAllowed(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          "this query form",
          node,
          "A WITH clause can define only queries. Run INSERT, UPDATE and DELETE on their own.");
    }
    Set<String> seen = outer;
    for (JsonNode entry : node.get("cte_map").path("map")) {
      String name = SyntaxTree.text(entry, "key").toLowerCase(Locale.ROOT);
      if (name.contains("/") || name.contains("\\")) {
        // Reject a WITH name that looks like a path: a reference to it from outside its scope would
        // make DuckDB read the file at that path.
        throw notAllowed(
            ErrorCode.STATEMENT_NOT_SUPPORTED,
            "a WITH name that contains a slash or backslash",
            node,
            null);
      }
      Set<String> withName = new HashSet<>(seen);
      withName.add(name);
      JsonNode body = entry.path("value").path("query_node");
      boolean recursive = SyntaxTree.text(body, "type").equals("RECURSIVE_CTE_NODE");
      push(entry.path("value"), recursive ? withName : seen);
      seen = withName;
    }
    if (node.hasNonNull("sample")) {
      repeatable = false;
    }
    pushChildren(node, seen, "cte_map");
  }

  private void scanTable(JsonNode node, String type, Set<String> cteNames) {
    if (!TABLE_NODES.contains(type)) {
      throw notAllowed(ErrorCode.STATEMENT_NOT_SUPPORTED, "this kind of FROM item", node, null);
    }
    if (node.hasNonNull("sample")) {
      repeatable = false;
    }
    String checkedField = "";
    switch (type) {
      case "BASE_TABLE" -> {
        List<String> path = SyntaxTree.texts(node.path("qualified_name"), "path");
        if (path.size() > 1 || !cteNames.contains(path.getFirst().toLowerCase(Locale.ROOT))) {
          tables.put(node, reference(node, path));
        }
      }
      case "TABLE_FUNCTION" -> {
        JsonNode function = node.path("function");
        String name = SyntaxTree.text(function, "function_name").toLowerCase(Locale.ROOT);
        if (!policy.allowsTable(name)) {
          throw unknownFunction(name, node, policy.tables());
        }
        usesNumbers |= name.equals("numbers") || name.equals("numbers_mt");
        // The table function was checked above; only its arguments remain to be checked as
        // expressions.
        checkedField = "function";
        pushChildren(function, cteNames, "");
      }
      case "SHOW_REF" -> {
        String kind = SyntaxTree.text(node, "show_type");
        if (node.path("query").isMissingNode()
            || node.path("query").isNull()
            || !(kind.equals("DESCRIBE") || kind.equals("SUMMARY"))) {
          throw notAllowed(ErrorCode.STATEMENT_NOT_SUPPORTED, "SHOW in FROM", node, null);
        }
      }
      default -> {}
    }
    pushChildren(node, cteNames, checkedField);
  }

  private TableReference reference(JsonNode node, List<String> path) {
    int location = SyntaxTree.location(node);
    int start = location < 0 ? -1 : source.charAt(location);
    int end = location < 0 ? -1 : source.charAt(location + SyntaxTree.locationLength(node));
    JsonNode at = node.path("at_clause");
    boolean pinned = at.isObject();
    return new TableReference(
        path,
        SyntaxTree.text(node, "alias"),
        pinned ? SyntaxTree.text(at, "unit") : null,
        pinned ? at.get("expr") : null,
        start,
        Math.max(0, end - start));
  }

  private void scanFunction(JsonNode node, boolean allowed) {
    String name = SyntaxTree.text(node, "function_name").toLowerCase(Locale.ROOT);
    boolean user = UserFunctions.contains(name);
    if (user) {
      userNames.add(name + "()");
    }
    if ((user || CATALOG_FUNCTIONS.contains(name))
        && node.path("qualified_name").path("path").size() > 1) {
      throw notAllowed(
          ErrorCode.FUNCTION_NOT_ALLOWED,
          "a schema before " + name,
          node,
          "Write " + name + "() without a qualifier.");
    }
    if (policy.isVolatile(name)) {
      repeatable = false;
    } else if (!allowed) {
      throw unknownFunction(name, node, policy.expressions());
    }
  }

  /** Detects {@code current_date} and similar functions, which parse as column references. */
  private void scanColumn(JsonNode node) {
    List<String> names = SyntaxTree.texts(node, "column_names");
    if (names.size() == 1 && UserFunctions.contains(names.getFirst())) {
      userNames.add(names.getFirst());
    }
    if (names.size() == 1 && policy.isVolatile(names.getFirst())) {
      repeatable = false;
    }
  }

  private void pushChildren(JsonNode node, Set<String> cteNames, String except) {
    Iterator<Map.Entry<String, JsonNode>> fields = node.fields();
    while (fields.hasNext()) {
      Map.Entry<String, JsonNode> field = fields.next();
      if (!field.getKey().equals(except)) {
        push(field.getValue(), cteNames);
      }
    }
  }

  private void push(JsonNode node, Set<String> cteNames) {
    if (node.isContainerNode() && !node.isEmpty()) {
      pending.push(new Visit(node, cteNames));
    }
  }

  private WeirException unknownFunction(String name, JsonNode node, Iterable<String> known) {
    if (policy.denies(name)) {
      return notAllowed(
          ErrorCode.FUNCTION_NOT_ALLOWED,
          "function " + name,
          node,
          "Queries can only read catalog tables. They cannot access files, the network,"
              + " settings or SQL engine system tables.");
    }
    String similar = Similarity.nearest(name, known);
    return new WeirException(
        ErrorCode.FUNCTION_NOT_ALLOWED,
        "function " + name + " does not exist",
        similar == null ? null : "Did you mean " + similar + "?",
        position(node),
        null);
  }

  private WeirException notAllowed(
      ErrorCode code, String construct, JsonNode node, @Nullable String hint) {
    return new WeirException(
        code, construct + " is not allowed in queries", hint, position(node), null);
  }

  private @Nullable SourcePosition position(JsonNode node) {
    int location = SyntaxTree.location(node);
    if (location < 0) {
      return null;
    }
    int start = source.charAt(location);
    int end = source.charAt(location + SyntaxTree.locationLength(node));
    int from = edited.toOriginal(start);
    return new SourceText(sql).position(from, Math.max(from, edited.toOriginal(end)));
  }
}
