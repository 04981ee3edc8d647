package dev.weir.content.dashboard;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.query.FilterFindings;
import dev.weir.report.rows.FilterNotices;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Gives a chart in a PDF or image the remarks about filters that its card has on the page. */
final class RenderedFilters {
  private RenderedFilters() {}

  static void add(ObjectNode json, PreparedChart chart, LoadedDashboard dashboard) {
    FilterFindings findings = new FilterFindings(chart.findings());
    for (FilterFinding finding : chart.findings()) {
      finding
          .noticeFor(chart.request().caller().hasGuestName())
          .ifPresent(
              text ->
                  FilterNotices.addIf(
                      json, finding.selection(), List.of(finding.table()), true, text));
    }
    chart
        .filterTables()
        .forEach(
            (filter, tables) ->
                expect(
                    json,
                    findings,
                    FilterChoices.filterSelection(filter),
                    tables,
                    ignoresFilter(dashboard, filter)));
    chart
        .crossFilterTables()
        .forEach(
            (source, tables) -> {
              for (String table : tables) {
                String selection = FilterChoices.markSelection(source);
                expect(json, findings, selection, List.of(table), ignoresMark(dashboard, source));
              }
            });
    FilterNotices.add(
        json,
        chart.unusableCrossFilters().stream().map(name -> ignoresMark(dashboard, name)).toList());
  }

  private static void expect(
      ObjectNode json,
      FilterFindings findings,
      String selection,
      Collection<String> tables,
      String otherwise) {
    List<String> open =
        tables.stream()
            .filter(table -> !findings.has(selection, table, FilterFinding.Topic.SKIPPED))
            .toList();
    FilterNotices.addIf(json, selection, open, false, otherwise);
  }

  static String ignoresFilter(LoadedDashboard dashboard, String filter) {
    return "Ignores the filter %s.".formatted(FilterValues.title(dashboard.filters().get(filter)));
  }

  static String ignoresMark(LoadedDashboard dashboard, String chart) {
    return "Ignores the selection in %s."
        .formatted(Objects.requireNonNullElse(dashboard.chart(chart).title(), chart));
  }
}
