package dev.weir.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The fields of a resource that determine what it executes, when, and for whom. Only a change of
 * these makes a user its author: an owner who renames or unshares a notebook must not lend it
 * permissions. Pure.
 */
final class ExecutableSpec {
  private static final List<String> PRESENTATION =
      List.of("title", "description", "folder", "grants", "layout", "tabs", "suspend");

  private ExecutableSpec() {}

  /** Whether two stored documents execute the same. */
  static boolean isSame(ObjectNode first, ObjectNode second) {
    return of(first).equals(of(second));
  }

  private static JsonNode of(ObjectNode document) {
    // Parsed again, because numbers of different Java types are not equal.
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
