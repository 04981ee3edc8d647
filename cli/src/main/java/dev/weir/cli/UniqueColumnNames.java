package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Makes the column names of a result unique. Stateless. */
final class UniqueColumnNames {
  private UniqueColumnNames() {}

  /** Renames {@code id, id, name} to {@code id, id_1, name}, as DuckDB does in a subquery. */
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
