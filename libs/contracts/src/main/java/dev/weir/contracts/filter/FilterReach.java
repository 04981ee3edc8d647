package dev.weir.contracts.filter;

import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link TableFilter} applies to a query that joins its table.
 *
 * @param selection names the dashboard filter or cross-filter in a {@link FilterFinding}. Filters
 *     on one table with equal reaches are placed together
 * @param roles the aliases of the table that the author chose to restrict; empty without a choice
 * @param effect the author's choice for outer joins; null without a choice
 * @param modelRole the join of a model or of a marked chart whose column is filtered, which takes
 *     precedence over {@code roles}; null for a filter on a table's column
 * @param otherRoles the other joins of the same table in that model or chart
 */
public record FilterReach(
    String selection,
    List<String> roles,
    @Nullable Effect effect,
    @Nullable ModelRole modelRole,
    List<ModelRole> otherRoles) {

  /** The prefix of the common table expression that compiled SQL defines for a model's join. */
  public static final String MODEL_JOIN_PREFIX = "_join_";

  /** The common table expression in which compiled SQL numbers its groups. */
  public static final String POSITIONS = "_positions";

  /** The rows that a filter on the null-supplying side of an outer join restricts. */
  public enum Effect {
    /** The rows of the join, like a condition in WHERE. */
    ROWS,
    /** Only the matches, like a condition in ON. */
    MATCHES
  }

  /**
   * One role of a table in a model, or in the SQL of a marked chart.
   *
   * @param name the name of the join, or of the base table
   * @param keys the unqualified columns that refer to the table; empty for the base table
   */
  public record ModelRole(String name, List<String> keys) {
    /**
     * Rates how well a use of the table matches this role: 2 by name, 1 by keys, otherwise 0.
     *
     * @param names the aliases of the use
     * @param referringColumns the unqualified columns with which it is joined
     */
    public int rate(List<String> names, List<String> referringColumns) {
      if (names.stream().anyMatch(name::equalsIgnoreCase)) {
        return 2;
      }
      boolean sameKeys =
          !keys.isEmpty()
              && keys.stream()
                  .allMatch(key -> referringColumns.stream().anyMatch(key::equalsIgnoreCase));
      return sameKeys ? 1 : 0;
    }
  }

  /** Returns the reach of a filter on a table's column, without a choice by the author. */
  public static FilterReach of(String selection) {
    return new FilterReach(selection, List.of(), null, null, List.of());
  }

  /**
   * Compares a use of the table with the roles of the model, as {@link ModelRole#rate} does.
   *
   * @return positive if it is the filtered role, negative if it is another, and 0 if unknown
   */
  public int compareRole(List<String> names, List<String> referringColumns) {
    int other =
        otherRoles.stream().mapToInt(role -> role.rate(names, referringColumns)).max().orElse(0);
    return modelRole == null ? 0 : modelRole.rate(names, referringColumns) - other;
  }

  /** Returns whether the author chose one of these aliases. */
  public boolean hasRole(List<String> names) {
    return roles.stream().anyMatch(role -> names.stream().anyMatch(role::equalsIgnoreCase));
  }

  /** Encodes a reach for a gRPC message, in which an empty string means none. */
  public static String encode(@Nullable FilterReach reach) {
    return reach == null ? "" : InternalJson.write(JsonMappers.LENIENT, reach);
  }

  /** Reverses {@link #encode}. */
  public static @Nullable FilterReach decode(String json) {
    return json.isEmpty() ? null : InternalJson.read(JsonMappers.LENIENT, json, FilterReach.class);
  }
}
