package dev.weir.report.rows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.query.FilterFinding;
import dev.weir.contracts.query.FilterFindings;
import dev.weir.contracts.query.QueryStatus;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Adds the notices about a chart's filters to its JSON in {@link ReportCharts#spec}. Some are known
 * only when its query has run.
 */
public final class FilterNotices {
  private static final String NOTICES = "notices";
  private static final String EXPECTED = "expectedFilters";

  private FilterNotices() {}

  /** Adds notices that the chart does not have yet. */
  public static void add(ObjectNode chart, Collection<String> notices) {
    Set<String> added = new LinkedHashSet<>(notices);
    chart.path(NOTICES).forEach(notice -> added.remove(notice.asText()));
    added.forEach(notice -> chart.withArrayProperty(NOTICES).add(notice));
  }

  /** Records a notice that {@link #complete} adds unless a filter reaches one of some tables. */
  public static void expect(
      ObjectNode chart, String selection, Collection<String> tables, String otherwise) {
    ObjectNode expected = chart.withArrayProperty(EXPECTED).addObject();
    ArrayNode names =
        expected.put("selection", selection).put("otherwise", otherwise).putArray("tables");
    tables.forEach(names::add);
  }

  /** Adds the notices that the status of a chart's query calls for. Modifies {@code spec}. */
  static void complete(JsonNode spec, String name, QueryStatus status) {
    FilterFindings findings = new FilterFindings(status.filterFindings());
    Set<String> read = status.relationsRead();
    for (JsonNode chart : spec.path("charts")) {
      if (chart instanceof ObjectNode json && chart.path("name").asText().equals(name)) {
        Set<String> notices = new LinkedHashSet<>(findings.notices());
        for (JsonNode expected : chart.path(EXPECTED)) {
          String selection = expected.path("selection").asText();
          if (expected
              .path("tables")
              .valueStream()
              .map(JsonNode::asText)
              .filter(read::contains)
              .allMatch(table -> findings.has(selection, table, FilterFinding.Topic.SKIPPED))) {
            notices.add(expected.path("otherwise").asText());
          }
        }
        add(json, notices);
      }
    }
  }
}
