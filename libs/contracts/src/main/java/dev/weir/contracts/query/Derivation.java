package dev.weir.contracts.query;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The lineage of one statement: the tables and columns from which it derives a table or view.
 *
 * @param target the {@code namespace.table} that the statement writes
 * @param replaced whether the table is created or replaced, which discards its previous lineage
 * @param renamedFrom the table's previous name; null unless the statement renames it
 * @param sources the tables and views that the statement references, as {@code namespace.table},
 *     excluding the target
 * @param columns the source columns of each target column, omitting target columns that have none;
 *     null if column lineage cannot be determined with certainty
 */
public record Derivation(
    String target,
    boolean replaced,
    @Nullable String renamedFrom,
    List<String> sources,
    @Nullable Map<String, List<SourceColumn>> columns) {

  /** Returns the lineage of an empty table that was created or replaced. */
  public static Derivation ofEmptyTable(String target) {
    return new Derivation(target, true, null, List.of(), Map.of());
  }

  /** Returns the lineage of a renamed table. */
  public static Derivation renamed(String from, String to) {
    return new Derivation(to, true, from, List.of(), Map.of());
  }
}
