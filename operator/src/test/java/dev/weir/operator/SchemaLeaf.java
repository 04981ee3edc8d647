package dev.weir.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A scalar or map field of a JSON schema, with two minimal documents that differ only in that
 * field. Each document contains the field, its parent objects, and the required fields of those
 * objects.
 *
 * @param path the path of the field, such as {@code node.tolerations[].key}
 */
public record SchemaLeaf(String path, JsonNode one, JsonNode other) {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** Candidate values. A string field uses the first two that match its pattern. */
  private static final List<String> STRINGS =
      List.of(
          "1",
          "2",
          "a",
          "b",
          "1m",
          "9m",
          "https://a.example.com",
          "https://b.example.com",
          "https://example.com/a.git",
          "https://example.com/b.git",
          "a@example.com",
          "b@example.com",
          "EUR",
          "USD",
          "sha256:" + "a".repeat(64),
          "sha256:" + "b".repeat(64),
          "one",
          "two");

  /** Returns every leaf of a schema. */
  public static List<SchemaLeaf> all(JsonNode schema) {
    List<SchemaLeaf> leaves = new ArrayList<>();
    collect(schema, schema, "", UnaryOperator.identity(), leaves);
    return leaves;
  }

  /** Returns a copy of {@code base} with the fields of {@code document}, which take precedence. */
  public static JsonNode merge(JsonNode base, JsonNode document) {
    if (!base.isObject() || !document.isObject()) {
      return document;
    }
    ObjectNode merged = base.deepCopy();
    document
        .properties()
        .forEach(
            field ->
                merged.set(field.getKey(), merge(base.path(field.getKey()), field.getValue())));
    return merged;
  }

  /**
   * @param embed builds a complete document from a value at {@code path}
   */
  private static void collect(
      JsonNode root,
      JsonNode given,
      String path,
      UnaryOperator<JsonNode> embed,
      List<SchemaLeaf> leaves) {
    JsonNode schema = resolve(root, given);
    if (schema.has("properties")) {
      for (var field : schema.path("properties").properties()) {
        collect(
            root,
            field.getValue(),
            path.isEmpty() ? field.getKey() : path + "." + field.getKey(),
            value -> embed.apply(required(root, schema).set(field.getKey(), value)),
            leaves);
      }
    } else if (schema.has("items")) {
      collect(root, schema.path("items"), path + "[]", value -> embed.apply(array(value)), leaves);
    } else {
      List<JsonNode> values = values(schema);
      leaves.add(
          new SchemaLeaf(path, embed.apply(values.getFirst()), embed.apply(values.getLast())));
    }
  }

  private static JsonNode resolve(JsonNode root, JsonNode schema) {
    return schema.has("$ref") ? root.at(schema.path("$ref").asText().substring(1)) : schema;
  }

  private static ObjectNode required(JsonNode root, JsonNode schema) {
    ObjectNode object = JSON.objectNode();
    for (JsonNode name : schema.path("required")) {
      object.set(name.asText(), example(root, schema.path("properties").path(name.asText())));
    }
    return object;
  }

  private static JsonNode example(JsonNode root, JsonNode given) {
    JsonNode schema = resolve(root, given);
    if (schema.has("properties")) {
      return required(root, schema);
    }
    return schema.has("items")
        ? array(example(root, schema.path("items")))
        : values(schema).getLast();
  }

  private static ArrayNode array(JsonNode item) {
    return JSON.arrayNode().add(item);
  }

  private static List<JsonNode> values(JsonNode schema) {
    if (schema.has("enum")) {
      return schema.path("enum").valueStream().toList();
    }
    long min = schema.path("minimum").asLong(1);
    return switch (schema.path("type").asText()) {
      case "boolean" -> List.of(BooleanNode.FALSE, BooleanNode.TRUE);
      case "integer", "number" -> List.of(new LongNode(min), new LongNode(min + 2));
      case "object" ->
          // The key is valid as a label and as a Trino property.
          List.of(JSON.objectNode().put("query.key", "a"), JSON.objectNode().put("query.key", "b"));
      default -> strings(schema.path("pattern").asText(""));
    };
  }

  private static List<JsonNode> strings(String pattern) {
    Stream<String> matching = STRINGS.stream().filter(Pattern.compile(pattern).asPredicate());
    List<JsonNode> two = matching.limit(2).<JsonNode>map(TextNode::new).toList();
    if (two.size() < 2) {
      throw new AssertionError("add two strings that match " + pattern + " to SchemaLeaf.STRINGS");
    }
    return two;
  }
}
