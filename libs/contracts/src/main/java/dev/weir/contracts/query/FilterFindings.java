package dev.weir.contracts.query;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.FilterFinding;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The findings of one query. */
public record FilterFindings(List<FilterFinding> all) {
  /**
   * Checks that it is certain which roles of its table each filter restricts.
   *
   * @throws WeirException AMBIGUOUS_FILTER
   */
  public void requireChosenRoles() {
    for (FilterFinding finding : all) {
      if (finding.topic() == FilterFinding.Topic.SEVERAL_ROLES
          || finding.topic() == FilterFinding.Topic.UNKNOWN_ROLE) {
        throw new WeirException(
            ErrorCode.AMBIGUOUS_FILTER,
            finding.notice().orElseThrow(),
            "Choose one or more roles under 'Filters on joined tables' in the chart's editor, or in its filterJoins: {table: %s, roles: [%s]}. With effect: None, the chart ignores the filter."
                .formatted(finding.table(), finding.roles().getFirst()));
      }
    }
  }

  /**
   * Returns the most important notice about the joins of each filter on each table, and the notice
   * about its periods.
   */
  public List<String> notices() {
    return noticesFor(false);
  }

  /** Like {@link #notices}; see {@link FilterFinding#noticeFor}. */
  public List<String> noticesFor(boolean guest) {
    Set<List<String>> reported = new HashSet<>();
    return all.stream()
        .filter(finding -> finding.notice().isPresent())
        .sorted(Comparator.comparing(FilterFinding::topic))
        .filter(
            finding ->
                finding.topic() == FilterFinding.Topic.FIXED_PERIODS
                    || reported.add(List.of(finding.selection(), finding.table())))
        .flatMap(finding -> finding.noticeFor(guest).stream())
        .distinct()
        .toList();
  }

  /** Returns whether a filter on a table restricted the query that has this status. */
  public boolean reached(String selection, String table, QueryStatus status) {
    return status.relationsRead().contains(table)
        && !has(selection, table, FilterFinding.Topic.SKIPPED);
  }

  /** Returns whether a filter on a table has a finding about a topic. */
  public boolean has(String selection, String table, FilterFinding.Topic topic) {
    return all.stream()
        .anyMatch(
            finding ->
                finding.topic() == topic
                    && finding.selection().equals(selection)
                    && finding.table().equalsIgnoreCase(table));
  }
}
