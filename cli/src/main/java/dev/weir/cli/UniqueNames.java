package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Names for the columns of a result where no two may be the same. Stateless. */
final class UniqueNames {
  private UniqueNames() {}

  /** {@code id, id, name} become {@code id, id_1, name}, as in a subquery of DuckDB. */
  static List<String> of(JsonNode columns) {
    List<String> names = new ArrayList<>();
    columns.forEach(column -> names.add(column.path("name").asText()));
    Set<String> given = new HashSet<>(names);
    Set<String> used = new HashSet<>();
    names.replaceAll(
        name -> {
          String unique = name;
          int number = 1;
          while (!used.add(unique)) {
            do {
              unique = name + "_" + number++;
            } while (given.contains(unique));
          }
          return unique;
        });
    return names;
  }
}
