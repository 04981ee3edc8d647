package dev.weir.engine.analyzer.lineage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.query.SourceColumn;
import dev.weir.engine.analyzer.parse.SyntaxTree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Finds the source columns of an expression. Iterative, because expression trees can be very deep.
 */
final class ExpressionLineage {
  private final BiFunction<JsonNode, Scope, List<ScopeColumn>> queries;

  /**
   * Creates the analyzer.
   *
   * @param queries computes the columns of a subquery within an expression
   */
  ExpressionLineage(BiFunction<JsonNode, Scope, List<ScopeColumn>> queries) {
    this.queries = queries;
  }

  /**
   * A node to visit, with the lambda parameters that are in scope.
   *
   * @param parameters lowercase parameter names
   */
  private record Visit(JsonNode node, Set<String> parameters) {}

  /**
   * Returns the lineage of an expression.
   *
   * @throws UnknownLineageException if the source columns cannot be determined
   */
  ValueLineage read(JsonNode expression, Scope scope) {
    if (SyntaxTree.text(expression, "type").equals("COLUMN_REF")) {
      return scope.find(SyntaxTree.texts(expression, "column_names"));
    }
    Set<SourceColumn> columns = new LinkedHashSet<>();
    Deque<Visit> pending = new ArrayDeque<>();
    pending.push(new Visit(expression, Set.of()));
    while (!pending.isEmpty()) {
      Visit visit = pending.pop();
      JsonNode node = visit.node();
      switch (SyntaxTree.text(node, "type")) {
        case "COLUMN_REF" -> {
          List<String> path = SyntaxTree.texts(node, "column_names");
          if (!visit.parameters().contains(path.getFirst().toLowerCase(Locale.ROOT))) {
            columns.addAll(scope.find(path).columns());
          }
        }
        case "STAR", "POSITIONAL_REFERENCE" -> throw new UnknownLineageException();
        case "LAMBDA" -> pending.push(body(node, visit.parameters(), scope));
        case "SUBQUERY" -> {
          pending.push(new Visit(node.path("child"), visit.parameters()));
          if (!SyntaxTree.text(node, "subquery_type").endsWith("EXISTS")) {
            queries
                .apply(node.path("subquery").path("node"), scope)
                .forEach(column -> columns.addAll(column.value().columns()));
          }
        }
        default -> {
          for (JsonNode child : node) {
            if (child.isContainerNode()) {
              pending.push(new Visit(child, visit.parameters()));
            }
          }
        }
      }
    }
    return new ValueLineage(columns, fields(expression, scope));
  }

  /** Returns the body of a lambda function with its parameters added to the scope. */
  private static Visit body(JsonNode lambda, Set<String> outer, Scope scope) {
    Set<String> parameters = new HashSet<>();
    Deque<JsonNode> pending = new ArrayDeque<>(List.of(lambda.path("lhs")));
    while (!pending.isEmpty()) {
      JsonNode node = pending.pop();
      parameters.addAll(lower(SyntaxTree.texts(node, "column_names")));
      node.forEach(pending::push);
    }
    if (SyntaxTree.text(lambda, "syntax_type").equals("SINGLE_ARROW")
        && scope.columns().stream()
            .anyMatch(column -> parameters.stream().anyMatch(column::hasName))) {
      // The lambda parameter has the name of a column, so x -> … could also be the JSON operator
      // applied to column x.
      throw new UnknownLineageException();
    }
    parameters.addAll(outer);
    return new Visit(lambda.path("expr"), parameters);
  }

  /** Returns the lineage of each field if the expression builds a struct; otherwise empty. */
  private Map<String, ValueLineage> fields(JsonNode expression, Scope scope) {
    String function = SyntaxTree.text(expression, "function_name");
    if (function.equals("unnest") && expression.path("arguments").size() == 1) {
      return fieldsOfCase(expression.path("arguments").path(0).path("expression"), scope);
    }
    if (!function.equals("struct_pack")) {
      return Map.of();
    }
    Map<String, ValueLineage> fields = new HashMap<>();
    for (JsonNode argument : expression.path("arguments")) {
      fields.put(
          SyntaxTree.text(argument, "name").toLowerCase(Locale.ROOT),
          read(argument.path("expression"), scope));
    }
    return fields;
  }

  /**
   * Returns the lineage of each field of {@code CASE WHEN … THEN [struct_pack(…)] … END}, which is
   * how the query of a MERGE chooses a row. Empty for any other expression.
   */
  private Map<String, ValueLineage> fieldsOfCase(JsonNode choice, Scope scope) {
    List<JsonNode> results = new ArrayList<>(List.of(choice.path("else_expr")));
    choice.path("case_checks").forEach(check -> results.add(check.path("then_expr")));
    Map<String, ValueLineage> all = new HashMap<>();
    for (JsonNode result : results) {
      if (SyntaxTree.text(result, "class").equals("CONSTANT")) {
        continue;
      }
      JsonNode elements = result.path("arguments");
      if (!SyntaxTree.text(result, "function_name").equals("list_value") || elements.size() != 1) {
        return Map.of();
      }
      Map<String, ValueLineage> fields = fields(elements.path(0).path("expression"), scope);
      if (fields.isEmpty()) {
        return Map.of();
      }
      fields.forEach((name, lineage) -> all.merge(name, lineage, ValueLineage::union));
    }
    return all;
  }

  static Set<String> lower(Collection<String> names) {
    return names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
  }
}
