package dev.weir.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.database.Authorship;
import java.util.List;
import java.util.stream.Stream;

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

  /** The fields that determine only when and where the work runs, and how it is delivered. */
  private static final List<String> SCHEDULE =
      List.of("schedule", "after", "refresh", "computeClusterRef", "format", "failuresTo");

  private ExecutableSpec() {}

  /**
   * Returns the authorship after a change. Users who change only the schedule join the earlier
   * authors, so the permissions can only narrow.
   *
   * @param change the users who made the change, and its time
   */
  static Authorship authorship(
      ObjectNode before, ObjectNode after, Authorship stored, Authorship change) {
    ObjectNode first = of(before);
    ObjectNode second = of(after);
    if (first.equals(second)) {
      return stored;
    }
    if (!first.remove(SCHEDULE).equals(second.remove(SCHEDULE))) {
      return change;
    }
    // A later time would release a report from the limits of its dashboard's editors.
    return new Authorship(
        Stream.concat(stored.userIds().stream(), change.userIds().stream()).distinct().toList(),
        stored.epochMillis());
  }

  private static ObjectNode of(ObjectNode document) {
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
