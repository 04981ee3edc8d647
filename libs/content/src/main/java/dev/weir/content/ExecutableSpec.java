package dev.weir.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Compares the fields of a resource that determine what it executes, when, and for whom. Only
 * changing these fields makes a user the author: an owner who renames or unshares a notebook must
 * not thereby grant it their privileges. Pure functions.
 */
final class ExecutableSpec {
  private static final List<String> PRESENTATION =
      List.of("title", "description", "folder", "grants", "layout", "tabs", "suspend");

  private ExecutableSpec() {}

  /** Returns whether two stored documents have the same executable fields. */
  static boolean isSame(ObjectNode first, ObjectNode second) {
    return of(first).equals(of(second));
  }

  private static JsonNode of(ObjectNode document) {
    // Parse again because equal numbers of different Java types do not compare as equal.
    ObjectNode spec = ResourceDocument.read(document.path("spec").toString()).remove(PRESENTATION);
    if (spec.remove("cells") instanceof ArrayNode cells) {
      ArrayNode statements = spec.putArray("cells");
      for (JsonNode cell : cells) {
        if (!cell.path("sql").asText("").isBlank()) {
          statements.addArray().add(cell.path("name")).add(cell.path("sql"));
        }
      }
    }
    return spec;
  }
}
