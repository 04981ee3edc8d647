package dev.weir.report.rows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.access.GuestDisclosure;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.FilterFindings;
import dev.weir.contracts.query.QueryStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Adds the notices about a chart's filters to its JSON in {@link ReportCharts#spec}. Some are known
 * only when its query has run.
 */
public final class FilterNotices {
  private static final String NOTICES = "notices";
  private static final String PENDING = "pendingNotices";

  private FilterNotices() {}

  /** Adds notices that the chart does not have yet. */
  public static void add(ObjectNode chart, Collection<String> notices) {
    Set<String> added = new LinkedHashSet<>(notices);
    chart.path(NOTICES).forEach(notice -> added.remove(notice.asText()));
    added.forEach(notice -> chart.withArrayProperty(NOTICES).add(notice));
  }

  /**
   * Records a notice that {@link #complete} may add.
   *
   * @param reached whether it applies if the filter reaches one of the tables, or if it reaches
   *     none
   */
  public static void addIf(
      ObjectNode chart, String selection, Collection<String> tables, boolean reached, String text) {
    ObjectNode pending = chart.withArrayProperty(PENDING).addObject();
    ArrayNode names =
        pending
            .put("selection", selection)
            .put("reached", reached)
            .put("text", text)
            .putArray("tables");
    tables.forEach(names::add);
  }

  /** Adds the notices that the status of a chart's query calls for. Modifies {@code spec}. */
  static void complete(JsonNode spec, String name, QueryStatus status, Caller caller) {
    FilterFindings findings = new FilterFindings(status.filterFindings());
    for (JsonNode chart : spec.path("charts")) {
      if (chart instanceof ObjectNode json && chart.path("name").asText().equals(name)) {
        List<String> notices = new ArrayList<>(findings.noticesFor(caller.hasGuestName()));
        for (JsonNode pending : chart.path(PENDING)) {
          String selection = pending.path("selection").asText();
          boolean reached =
              pending
                  .path("tables")
                  .valueStream()
                  .anyMatch(table -> findings.reached(selection, table.asText(), status));
          if (reached == pending.path("reached").asBoolean()) {
            notices.add(pending.path("text").asText());
          }
        }
        notices.addAll(GuestDisclosure.warnings(caller, status));
        json.remove(PENDING);
        add(json, notices);
      }
    }
  }
}
