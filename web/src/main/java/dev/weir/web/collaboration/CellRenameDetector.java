package dev.weir.web.collaboration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.jdbc.AdditionalWrite;
import dev.weir.database.notebook.NotebookCommentRepository;
import dev.weir.database.notebook.NotebookResultRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** Detects renamed cells between two versions of a notebook. Pure functions. */
public final class CellRenameDetector {
  private CellRenameDetector() {}

  /** A cell and its position in the notebook. */
  private record IndexedCell(int index, JsonNode cell) {
    String name() {
      return cell.path("name").asText();
    }

    /** Returns the cell's content, excluding its name. */
    List<JsonNode> content() {
      return List.of(cell.path("sql"), cell.path("text"), cell.path("chart"));
    }
  }

  /**
   * Maps old cell names to new ones. Cells are matched first by identical content, then by position
   * and type.
   *
   * @param before the notebook's previous {@code spec}
   * @param after the notebook's new {@code spec}
   */
  public static Map<String, String> renamed(JsonNode before, JsonNode after) {
    List<IndexedCell> removed = without(before, after);
    List<IndexedCell> added = without(after, before);
    Map<String, String> names = new HashMap<>();
    match(removed, added, names, (old, now) -> old.content().equals(now.content()));
    match(
        removed,
        added,
        names,
        (old, now) ->
            old.index() == now.index() && old.cell().path("type").equals(now.cell().path("type")));
    return names;
  }

  /** Returns the write that moves the comments and stored results of renamed cells. */
  public static AdditionalWrite follow(ContentKey notebook, JsonNode before, JsonNode after) {
    Map<String, String> names = renamed(before, after);
    return NotebookCommentRepository.renamed(notebook, names)
        .and(NotebookResultRepository.renamed(notebook, names));
  }

  private static void match(
      List<IndexedCell> removed,
      List<IndexedCell> added,
      Map<String, String> names,
      BiPredicate<IndexedCell, IndexedCell> same) {
    for (IndexedCell old : List.copyOf(removed)) {
      added.stream()
          .filter(now -> same.test(old, now))
          .findFirst()
          .ifPresent(
              now -> {
                names.put(old.name(), now.name());
                removed.remove(old);
                added.remove(now);
              });
    }
  }

  /** Returns the cells of {@code spec} whose names do not occur in {@code other}. */
  private static List<IndexedCell> without(JsonNode spec, JsonNode other) {
    Set<String> names = new HashSet<>();
    other.path("cells").forEach(cell -> names.add(cell.path("name").asText()));
    List<IndexedCell> left = new ArrayList<>();
    int index = 0;
    for (JsonNode cell : spec.path("cells")) {
      if (!names.contains(cell.path("name").asText())) {
        left.add(new IndexedCell(index, cell));
      }
      index++;
    }
    return left;
  }
}
