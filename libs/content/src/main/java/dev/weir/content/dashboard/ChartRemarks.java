package dev.weir.content.dashboard;

import dev.weir.access.GuestDisclosure;
import dev.weir.content.query.CompiledQuery.ComparedRange;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.query.FilterFindings;
import dev.weir.contracts.query.QueryStatus;
import java.util.List;
import java.util.stream.Stream;

/**
 * The notices that accompany the rows of a chart.
 *
 * @param notices caveats of the query and of its filters
 * @param comparedRanges the date ranges that some of the notices describe
 * @param ambiguousTables the tables whose filters have a notice until the author chooses; empty for
 *     guests
 * @param joinFilters names of the filters that did more than restrict their table
 */
public record ChartRemarks(
    IgnoredFilters ignored,
    List<String> notices,
    List<ComparedRange> comparedRanges,
    List<String> ambiguousTables,
    List<String> joinFilters) {
  public static final ChartRemarks NONE =
      new ChartRemarks(IgnoredFilters.NONE, List.of(), List.of(), List.of(), List.of());

  /** Collects the remarks on a chart whose query has succeeded. */
  public static ChartRemarks of(PreparedChart chart, QueryStatus status) {
    FilterFindings findings = chart.findings(status);
    boolean guest = chart.request().caller().hasGuestName();
    List<String> compiled =
        chart.structured() == null ? List.of() : chart.structured().compiled().notices();
    return new ChartRemarks(
        IgnoredFilters.of(chart, status),
        Stream.of(
                findings.noticesFor(guest),
                compiled,
                GuestDisclosure.warnings(chart.request().caller(), status))
            .flatMap(List::stream)
            .toList(),
        chart.structured() == null ? List.of() : chart.structured().compiled().comparedRanges(),
        findings.all().stream()
            .filter(finding -> !guest && finding.notice().isPresent())
            .map(FilterFinding::table)
            .distinct()
            .toList(),
        chart.filterTables().entrySet().stream()
            .filter(
                entry ->
                    entry.getValue().stream()
                        .anyMatch(
                            table ->
                                findings.has(
                                    FilterChoices.filterSelection(entry.getKey()),
                                    table,
                                    FilterFinding.Topic.REWRITTEN)))
            .map(entry -> entry.getKey())
            .toList());
  }
}
