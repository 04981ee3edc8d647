package dev.weir.contracts.query;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A planned change that removes names from the catalog, by dropping or renaming. Immutable.
 *
 * @param relations tables and views as {@code namespace.table}, spelled as in the catalog
 * @param columns the new name of each column that the relations lose, or {@link #DROPPED}; empty if
 *     the relations themselves are removed
 */
public record Removal(List<String> relations, Map<String, String> columns) {
  /** The new name of a column that is dropped. */
  public static final String DROPPED = "";

  public Removal {
    relations = List.copyOf(relations);
    columns = Map.copyOf(columns);
  }

  /** Returns the removal of whole tables or views. */
  public static Removal ofRelations(List<String> relations) {
    return new Removal(relations, Map.of());
  }

  /** Returns the name of a column after the change; empty if it is dropped. */
  public Optional<String> findNewName(String column) {
    String name =
        columns.entrySet().stream()
            .filter(change -> change.getKey().equalsIgnoreCase(column))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(column);
    return name.equals(DROPPED) ? Optional.empty() : Optional.of(name);
  }
}
