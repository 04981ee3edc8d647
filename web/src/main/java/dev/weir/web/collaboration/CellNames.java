package dev.weir.web.collaboration;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** Finds out which cells of a notebook only have another name. Pure. */
public final class CellNames {
  private CellNames() {}

  /** A cell and its place. */
  private record Placed(int place, JsonNode cell) {
    String name() {
      return cell.path("name").asText();
    }

    /** What it says, whatever its name is. */
    List<JsonNode> content() {
      return List.of(cell.path("sql"), cell.path("text"), cell.path("chart"));
    }
  }

  /**
   * New names by old ones: of cells that say the same, and then of those that stand where a cell of
   * their kind is gone.
   *
   * @param before the notebook's {@code spec}
   * @param after the same later
   */
  public static Map<String, String> renamed(JsonNode before, JsonNode after) {
    List<Placed> gone = without(before, after);
    List<Placed> added = without(after, before);
    Map<String, String> names = new HashMap<>();
    match(gone, added, names, (old, now) -> old.content().equals(now.content()));
    match(
        gone,
        added,
        names,
        (old, now) ->
            old.place() == now.place() && old.cell().path("type").equals(now.cell().path("type")));
    return names;
  }

  private static void match(
      List<Placed> gone,
      List<Placed> added,
      Map<String, String> names,
      BiPredicate<Placed, Placed> same) {
    for (Placed old : List.copyOf(gone)) {
      added.stream()
          .filter(now -> same.test(old, now))
          .findFirst()
          .ifPresent(
              now -> {
                names.put(old.name(), now.name());
                gone.remove(old);
                added.remove(now);
              });
    }
  }

  /** Cells of one whose names the other does not have. */
  private static List<Placed> without(JsonNode spec, JsonNode other) {
    Set<String> names = new HashSet<>();
    other.path("cells").forEach(cell -> names.add(cell.path("name").asText()));
    List<Placed> left = new ArrayList<>();
    int place = 0;
    for (JsonNode cell : spec.path("cells")) {
      if (!names.contains(cell.path("name").asText())) {
        left.add(new Placed(place, cell));
      }
      place++;
    }
    return left;
  }
}
