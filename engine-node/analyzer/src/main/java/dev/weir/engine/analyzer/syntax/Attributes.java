package dev.weir.engine.analyzer.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All properties of a node except its alias, position and children, including those that its record
 * omits. The aliases and attributes of a tree's nodes in preorder identify the tree.
 *
 * @param shape an opaque encoding, with placeholders for the strings and children
 * @param strings the names, literals and keywords
 */
public record Attributes(String shape, List<String> strings) {
  private static final Set<String> OMITTED =
      Set.of("alias", "query_location", "query_location_length");

  public static Attributes of(Node node) {
    StringBuilder shape = new StringBuilder();
    List<String> strings = new ArrayList<>();
    append(node.origin().json, true, shape, strings);
    return new Attributes(shape.toString(), strings);
  }

  private static void append(
      JsonNode json, boolean root, StringBuilder shape, List<String> strings) {
    shape.append('(');
    if (json.isTextual()) {
      shape.append('\'');
      strings.add(json.asText());
    } else if (json.isValueNode()) {
      shape.append(json.asText());
    } else if (json.isArray()) {
      json.forEach(element -> append(element, false, shape, strings));
    } else if (!root && NodeReader.isNode(json)) {
      shape.append('@');
    } else {
      for (Map.Entry<String, JsonNode> field : json.properties()) {
        if (!root || !OMITTED.contains(field.getKey())) {
          append(field.getValue(), false, shape.append(field.getKey()), strings);
        }
      }
    }
    shape.append(')');
  }
}
