package dev.weir.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Compares the executable fields of two versions of a resource: the fields that determine what it
 * runs, when, and for whom. Pure functions.
 *
 * <p>A scheduled notebook or report runs with the privileges of its author, and a user becomes the
 * author only by changing an executable field. Otherwise an owner who merely renames a notebook
 * would make another user's SQL run with the owner's privileges.
 */
final class ExecutableSpec {
  private static final List<String> PRESENTATION =
      List.of(
          "title", "description", "folder", "visibility", "grants", "layout", "tabs", "suspend");

  private ExecutableSpec() {}

  /** Returns whether two stored documents have the same executable fields. */
  static boolean isSame(ObjectNode first, ObjectNode second) {
    return of(first).equals(of(second));
  }

  private static JsonNode of(ObjectNode document) {
    // Serialize and reparse the spec to normalize its numbers: Jackson treats an int node and a
    // long node with the same value as unequal.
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
