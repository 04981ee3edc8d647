package dev.weir.engine.analyzer.command;

import dev.weir.types.SizedType;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The table of an INSERT … VALUES, as far as a server needs it to merge executions of the statement
 * and to predict their results. It is valid until the caller's transaction changes the table.
 *
 * @param table the table's UUID
 * @param columns the column of each value in a row
 * @param assigned the column of each assignment of ON CONFLICT DO UPDATE
 * @param key the columns on which rows can collide; empty if the table has no primary key, or if a
 *     counter or a random default makes each key unique
 * @param predictable whether a row with valid values and a new key is certain to be accepted if it
 *     satisfies {@code constraints}. It is not under a policy, if an omitted column requires a
 *     value, or if a constraint depends on a value that the statement does not give
 * @param ordered whether the order of upserts with different keys matters, as under UNIQUE
 * @param numbered the omitted identity columns
 * @param sequences the unqualified, lowercase names of the sequences that each column's default or
 *     identity uses
 */
public record InsertTarget(
    String table,
    List<Column> columns,
    List<Column> assigned,
    List<Column> key,
    boolean predictable,
    List<Constraint> constraints,
    boolean ordered,
    List<String> numbered,
    Map<String, List<String>> sequences,
    StoredKeys storedKeys) {

  /**
   * A column of the table.
   *
   * @param type the SQL type name
   * @param required whether NULL is rejected
   * @param sized the length or precision; null if the column has none
   */
  public record Column(
      String name, String type, boolean required, boolean hasDefault, @Nullable SizedType sized) {}

  /**
   * A condition on new rows, besides the primary key.
   *
   * @param columns some of the statement's columns
   * @param unique whether new rows must also differ from each other; rows with NULL are then exempt
   * @param admits tests at least one row, which has a string as in {@link StoredKeys} or null for
   *     each column. False if in doubt
   */
  public record Constraint(
      List<String> columns, boolean unique, Predicate<List<List<@Nullable String>>> admits) {}

  /** Searches the table for primary keys. */
  @FunctionalInterface
  public interface StoredKeys {
    /**
     * Returns the indexes of the keys that the table has.
     *
     * @param keys for each column of the key, a string without NUL that DuckDB casts to its type
     */
    BitSet find(List<List<String>> keys);
  }
}
