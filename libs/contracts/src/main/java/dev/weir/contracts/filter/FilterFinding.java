package dev.weir.contracts.filter;

import java.util.List;
import java.util.Optional;

/**
 * A fact about how a filter with a {@link FilterReach} applied to a query.
 *
 * @param selection see {@link FilterReach#selection}
 * @param table the filtered table or view, as {@code namespace.table}
 * @param roles the roles that the topic is about; otherwise empty
 */
public record FilterFinding(String selection, String table, Topic topic, List<String> roles) {

  /** The topics of findings, with the most important notice first. */
  public enum Topic {
    /** The query reads the table in several roles, and the author has not chosen among them. */
    SEVERAL_ROLES,
    /** The filter is on one role of a table, and the query's role is not recognized. */
    UNKNOWN_ROLE,
    /** The query lacks some of the roles that the author chose, which the finding names. */
    MISSING_ROLE,
    /** The filter cannot restrict the rows of an outer join or subquery, although it should. */
    UNSUPPORTED,
    /** The query selects rows without a match in the table. */
    ANTI_JOIN,
    /** Rows without a match were retained, and the author may want them removed. */
    UNMATCHED_RETAINED,
    /** Rows without a match were removed, and the author may want them retained. */
    UNMATCHED_REMOVED,
    /** Compiled SQL derives its periods from rows that the filter removes. */
    FIXED_PERIODS,
    /** The query reads the table only in roles that the filter does not restrict. */
    SKIPPED,
    /** The result is not that of the unchanged query over the filtered table. */
    REWRITTEN
  }

  /** Creates a finding that is not about roles. */
  public FilterFinding(String selection, String table, Topic topic) {
    this(selection, table, topic, List.of());
  }

  /** Returns the notice for a caller. Guests cannot see the query, so theirs quotes no name. */
  public Optional<String> noticeFor(boolean guest) {
    if (!guest) {
      return notice();
    }
    return Optional.ofNullable(
        switch (topic) {
          case MISSING_ROLE ->
              "A filter can apply to this chart in several ways, and may not apply as intended.";
          case UNSUPPORTED, UNMATCHED_RETAINED ->
              "This chart may include rows that do not match a filter.";
          case ANTI_JOIN -> "This chart selects rows without a match, so a filter can add rows.";
          case UNMATCHED_REMOVED -> "A filter also removes the rows that lose their match.";
          case FIXED_PERIODS ->
              "A filter also applies to other periods, so comparisons or empty periods can be missing.";
          case SEVERAL_ROLES, UNKNOWN_ROLE, SKIPPED, REWRITTEN -> null;
        });
  }

  /**
   * Returns the text that users must see with the result, or the question that {@code
   * FilterFindings.requireChosenRoles} asks in its place; empty if nothing is in doubt.
   */
  public Optional<String> notice() {
    String name = table.substring(table.lastIndexOf('.') + 1);
    String names = String.join(" and ", roles);
    return Optional.ofNullable(
        switch (topic) {
          case SEVERAL_ROLES ->
              "Which role of %s should the filter restrict: %s?"
                  .formatted(name, String.join(" or ", roles));
          case UNKNOWN_ROLE ->
              "The filter is on one role of %s. Is that the role %s of this chart?"
                  .formatted(name, String.join(" or ", roles));
          case MISSING_ROLE ->
              "The filter does not restrict %s, because the query does not read %s in that role."
                  .formatted(names, name);
          case UNSUPPORTED ->
              "The filter restricts %s, but may retain the rows that are joined with it."
                  .formatted(name);
          case ANTI_JOIN ->
              "The query selects rows without a match in %s, so the filter can add rows."
                  .formatted(name);
          case UNMATCHED_RETAINED ->
              "The filter restricts %s. Rows without a match in it are still included."
                  .formatted(name);
          case UNMATCHED_REMOVED ->
              "The filter also removes the rows that lose their match in %s.".formatted(name);
          case FIXED_PERIODS ->
              "The filter on %s also applies where the query reads other periods, so comparisons or empty periods can be missing."
                  .formatted(name);
          case SKIPPED, REWRITTEN -> null;
        });
  }
}
