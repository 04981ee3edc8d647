package dev.weir.crds.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.crds.validation.Problem;
import java.util.Map;
import java.util.Optional;

/**
 * A parsed YAML or JSON document whose kind has not been determined yet.
 *
 * @param source the file name
 * @param number 1-based position in the file, counting empty documents
 * @param tree the content
 * @param lines line numbers by field path
 */
record RawDocument(String source, int number, JsonNode tree, Map<String, Integer> lines) {

  Problem.FileLocation place(String path) {
    return new Problem.FileLocation(source, number, line(path));
  }

  /** Returns the line of the field, or of its nearest enclosing field. */
  private int line(String path) {
    String at = path;
    while (true) {
      Optional<Integer> line = Optional.ofNullable(lines.get(at));
      if (line.isPresent()) {
        return line.get();
      }
      if (at.isEmpty()) {
        return 0;
      }
      int cut = Math.max(at.lastIndexOf('.'), at.lastIndexOf('['));
      at = cut < 0 ? "" : at.substring(0, cut);
    }
  }
}
