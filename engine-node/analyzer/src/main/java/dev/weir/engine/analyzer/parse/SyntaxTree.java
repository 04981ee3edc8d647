package dev.weir.engine.analyzer.parse;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Reads fields of DuckDB's JSON syntax trees. */
public final class SyntaxTree {
  private SyntaxTree() {}

  /** Returns a field's string value, or an empty string if the field is absent or null. */
  public static String text(JsonNode node, String field) {
    JsonNode value = node.get(field);
    return value == null || value.isNull() ? "" : value.asText();
  }

  /** Returns the elements of a string array field; empty if the field is absent. */
  public static List<String> texts(JsonNode node, String field) {
    List<String> texts = new ArrayList<>();
    JsonNode array = node.get(field);
    if (array != null) {
      array.forEach(element -> texts.add(element.asText()));
    }
    return texts;
  }

  /** Returns a node's start offset in bytes, or -1 if DuckDB reports none. */
  public static int location(JsonNode node) {
    JsonNode location = node.get("query_location");
    return location == null || !location.canConvertToInt() ? -1 : location.intValue();
  }

  /** Returns a node's length in bytes, or 0 if DuckDB reports none. */
  public static int locationLength(JsonNode node) {
    JsonNode length = node.get("query_location_length");
    return length == null || !length.canConvertToInt() ? 0 : length.intValue();
  }
}
