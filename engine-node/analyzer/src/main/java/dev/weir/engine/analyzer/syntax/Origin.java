package dev.weir.engine.analyzer.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON of a {@link Node}, and its position in the tree and in the SQL text. */
public final class Origin {
  final JsonNode json;
  final List<Node> children;

  /** Set once, before the tree is published. */
  @Nullable Node parent;

  Origin(JsonNode json, List<Node> children) {
    this.json = json;
    this.children = children;
  }

  /** Returns the start offset in UTF-8 bytes, or -1 if DuckDB reports none. */
  public int start() {
    JsonNode start = json.path("query_location");
    return start.canConvertToInt() ? start.intValue() : -1;
  }

  /** Returns the end offset in UTF-8 bytes, or the start if DuckDB reports no length. */
  public int end() {
    JsonNode length = json.path("query_location_length");
    return start() + (length.canConvertToInt() ? length.intValue() : 0);
  }

  /** Names the kind of node for a message, as in {@code ARRAY EXTRACT}. */
  @Override
  public String toString() {
    return json.path("type").asText().replace("OPERATOR_", "").replace('_', ' ');
  }
}
