package dev.weir.web.draft.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the values that a change adds to a document. Pure functions. */
final class YamlValues {
  private YamlValues() {}

  /** Returns a copy without optional empty objects and the defaults of an OpenAPI schema. */
  static JsonNode withoutDefaults(JsonNode value, JsonNode schema) {
    if (value.isArray()) {
      ArrayNode items = JsonNodeFactory.instance.arrayNode();
      value.forEach(item -> items.add(withoutDefaults(item, schema.path("items"))));
      return items;
    }
    if (!value.isObject()) {
      return value;
    }
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    for (Map.Entry<String, JsonNode> field : value.properties()) {
      JsonNode fieldSchema = schema.path("properties").path(field.getKey());
      JsonNode brief = withoutDefaults(field.getValue(), fieldSchema);
      boolean omitted =
          brief.isObject()
              && brief.isEmpty()
              && schema
                  .path("required")
                  .valueStream()
                  .noneMatch(name -> name.asText().equals(field.getKey()));
      if (!omitted && !brief.equals(fieldSchema.path("default"))) {
        fields.set(field.getKey(), brief);
      }
    }
    return fields;
  }

  static String key(String name) {
    return YamlScalars.inline(TextNode.valueOf(name), "", true);
  }

  static String flow(JsonNode value) {
    if (value.isArray()) {
      return value.valueStream().map(YamlValues::flow).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value.isEmpty()) {
      return YamlScalars.inline(value, "", true);
    }
    return value
        .propertyStream()
        .map(field -> key(field.getKey()) + ": " + flow(field.getValue()))
        .collect(Collectors.joining(", ", "{ ", " }"));
  }

  /** Writes an entry of a block mapping that is in column {@code indent}. */
  static String field(String name, JsonNode value, int indent) {
    return key(name) + (isBlock(value) ? ":" + newLine(indent + 2) : ": ") + block(value, indent);
  }

  /** Writes an item of a block sequence that is in column {@code indent}. */
  static String item(JsonNode value, int indent) {
    return "- " + block(value, indent);
  }

  static String newLine(int indent) {
    return "\n" + " ".repeat(indent);
  }

  private static String block(JsonNode value, int indent) {
    if (!isBlock(value)) {
      return value.isContainerNode() ? flow(value) : YamlScalars.block(value, "", "", indent);
    }
    Stream<String> entries =
        value.isArray()
            ? value.valueStream().map(item -> item(item, indent + 2))
            : value.propertyStream().map(one -> field(one.getKey(), one.getValue(), indent + 2));
    return entries.collect(Collectors.joining(newLine(indent + 2)));
  }

  private static boolean isBlock(JsonNode value) {
    return !value.isEmpty() && (value.isObject() || value.get(0).isContainerNode());
  }
}
