package dev.weir.contracts.query;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one statement makes a table or view of.
 *
 * @param target {@code namespace.table} that it writes
 * @param replaced whether the table is new, or is made anew: what it was made of before counts no
 *     more
 * @param renamedFrom what the table was called until now; null unless the statement renames it
 * @param sources tables and views that the statement names, {@code namespace.table}, without the
 *     target
 * @param columns by column of the target those of other tables that its values come from; without
 *     those that come from none; null when the statement does not tell it for certain
 */
public record Derivation(
    String target,
    boolean replaced,
    @Nullable String renamedFrom,
    List<String> sources,
    @Nullable Map<String, List<SourceColumn>> columns) {

  /** A table without rows that is new, or takes the place of another one. */
  public static Derivation ofNothing(String target) {
    return new Derivation(target, true, null, List.of(), Map.of());
  }

  /** A table that has another name now. */
  public static Derivation renamed(String from, String to) {
    return new Derivation(to, true, from, List.of(), Map.of());
  }
}
