package dev.weir.contracts.query;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A change that removes names from the catalog, by dropping, renaming or replacing. Immutable.
 *
 * @param relations tables and views as {@code namespace.table}, spelled as in the catalog
 * @param columns the new name of each column that the relations lose, or {@link #DROPPED}; empty if
 *     the relations themselves are removed, or if a replacement retains every column
 * @param replacement null unless the relation is replaced
 */
public record Removal(
    List<String> relations, Map<String, String> columns, @Nullable Replacement replacement) {
  /** The new name of a column that is dropped. */
  public static final String DROPPED = "";

  /** A column with its SQL type. */
  public record Column(String name, String type) {}

  /**
   * All columns of a replaced relation, which do not depend on whether the change has been made.
   */
  public record Replacement(List<Column> before, List<Column> after) {
    /** Returns whether only the new relation has a column with this name, in any letter case. */
    public boolean adds(String name) {
      return before.stream().map(Column::name).noneMatch(name::equalsIgnoreCase)
          && after.stream().map(Column::name).anyMatch(name::equalsIgnoreCase);
    }
  }

  public Removal {
    relations = List.copyOf(relations);
    columns = Map.copyOf(columns);
  }

  /** Creates a removal that replaces no relation. */
  public Removal(List<String> relations, Map<String, String> columns) {
    this(relations, columns, null);
  }

  /** Returns the removal of whole tables or views. */
  public static Removal ofRelations(List<String> relations) {
    return new Removal(relations, Map.of());
  }

  /** Returns the replacement of a relation; empty if its columns are unchanged. */
  public static Optional<Removal> ofReplacement(
      String relation, List<Column> before, List<Column> after) {
    Map<String, String> lost =
        before.stream()
            .filter(column -> !after.contains(column))
            .collect(Collectors.toMap(Column::name, column -> DROPPED, (first, same) -> first));
    return before.equals(after)
        ? Optional.empty()
        : Optional.of(new Removal(List.of(relation), lost, new Replacement(before, after)));
  }

  /** Returns whether the relations cease to exist. */
  public boolean removesRelations() {
    return columns.isEmpty() && replacement == null;
  }

  /** Returns the change that restores the columns of a replaced relation. */
  public Optional<Removal> findUndo() {
    return Optional.ofNullable(replacement)
        .map(done -> new Removal(relations, columns, new Replacement(done.after(), done.before())));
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
