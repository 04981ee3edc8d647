package dev.weir.engine.execution.explain;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/**
 * An operator of DuckDB's query plan.
 *
 * @param name DuckDB's operator name, such as {@code HASH_JOIN}
 * @param info DuckDB's {@code extra_info} for the operator
 * @param rows rows produced, or -1 if the plan was not run
 * @param seconds time summed over all threads, or -1
 * @param rowGroups row groups that a scan examined, or -1
 * @param children the operator's inputs
 */
record PlanNode(
    String name,
    JsonNode info,
    long rows,
    double seconds,
    long rowGroups,
    List<PlanNode> children) {

  /** Parses a plan from EXPLAIN (FORMAT JSON) or from a profile. */
  static PlanNode of(JsonNode node) {
    List<PlanNode> children = new ArrayList<>();
    node.path("children").forEach(child -> children.add(of(child)));
    String name = node.path(node.has("name") ? "name" : "type").asText("");
    JsonNode info = node.path("extra_info");
    if (name.equals("TABLE_SCAN") && info.has("Function")) {
      name = info.path("Function").asText("");
    }
    return new PlanNode(
        name,
        info,
        node.has("intermediate_rows") ? node.get("intermediate_rows").asLong() : -1,
        node.has("timing") ? node.get("timing").asDouble() : -1,
        node.has("row_groups_scanned") ? node.get("row_groups_scanned").asLong() : -1,
        children);
  }

  /** Returns the values of an info field, which may be a single string or a list of strings. */
  List<String> strings(String field) {
    JsonNode value = info.path(field);
    if (value.isArray()) {
      return value.valueStream().map(JsonNode::asText).toList();
    }
    return value.isMissingNode() || value.asText().isEmpty() ? List.of() : List.of(value.asText());
  }

  PlanNode withChildren(List<PlanNode> replacement) {
    return new PlanNode(name, info, rows, seconds, rowGroups, replacement);
  }

  boolean isLimit() {
    return name.equals("LIMIT") || name.equals("STREAMING_LIMIT");
  }

  boolean isProjection() {
    return name.equals("PROJECTION");
  }

  boolean isScan() {
    return children.isEmpty();
  }
}
