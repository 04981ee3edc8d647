package dev.weir.web.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.Slug;
import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.content.dashboard.FilterValue;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.report.ReportFormat;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.report.document.Document;
import dev.weir.report.document.DocumentWriter;
import dev.weir.report.rows.ReportCharts;
import dev.weir.report.rows.ReportReader;
import dev.weir.report.rows.ReportRows;
import dev.weir.report.rows.ReportView;
import dev.weir.web.api.dashboard.DashboardResponse;
import dev.weir.web.dashboard.Dashboards;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/** The tools that read, validate and render dashboards. They store nothing. Thread-safe. */
final class DashboardTools {
  /** A rendering holds a bitmap of the whole dashboard in memory. Further calls wait. */
  private static final int RENDERINGS_MAX = 2;

  private final Dashboards dashboards;
  private final ReportReader reader;
  private final DocumentWriter writer;
  private final Semaphore renderings = new Semaphore(RENDERINGS_MAX, true);

  DashboardTools(Dashboards dashboards, ReportReader reader, DocumentWriter writer) {
    this.dashboards = dashboards;
    this.reader = reader;
    this.writer = writer;
  }

  record Validation(boolean valid, String name, int charts) {}

  record Rendering(String title, String note, List<String> notices) {}

  ToolResult describe(ToolCall call) {
    ObjectNode resource = read(call).resource().deepCopy();
    resource.remove("status");
    resource.withObjectProperty("metadata").retain("name", "namespace", "labels");
    return ToolResult.of(resource);
  }

  ToolResult validate(ToolCall call) {
    LoadedDashboard draft = parseDraft(call);
    return ToolResult.of(new Validation(true, draft.slug().text(), draft.charts().size()));
  }

  ToolResult render(ToolCall call) {
    boolean stored = call.arguments().has("dashboard");
    if (stored == call.arguments().has("resource")) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "Exactly one of 'dashboard' and 'resource' must be given.",
          "Name a stored dashboard, or send the resource to preview.");
    }
    LoadedDashboard dashboard = stored ? load(call) : parseDraft(call);
    ZonedDateTime now = ZonedDateTime.now(ZoneOffset.UTC);
    ChartDataRequest page =
        new ChartDataRequest(filters(call), now.toInstant().toString(), null, null, List.of());
    ReportCharts charts =
        dashboards
            .reports()
            .charts(call.caller(), dashboard, page, ReportView.Output.RENDERED, null);
    String chart = call.findText("chart");
    if (chart != null) {
      charts = charts.only(chart);
    }
    return render(stored ? charts : withMcpOrigin(charts), now);
  }

  private ToolResult render(ReportCharts charts, ZonedDateTime asOf) {
    try {
      ReportRows rows = reader.read(charts, asOf);
      renderings.acquire();
      try {
        Document image = writer.write(rows, ReportFormat.PNG);
        return ToolResult.of(new Rendering(rows.title(), rows.note(), image.notices()))
            .withImage(image);
      } finally {
        renderings.release();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new WeirException(
          ErrorCode.CANCELLED, "The rendering was interrupted.", "Call the tool again.", e);
    }
  }

  private DashboardResponse read(ToolCall call) {
    return dashboards.service().read(call.caller(), call.text("dashboard"));
  }

  private LoadedDashboard load(ToolCall call) {
    return dashboards.loader().load(call.caller(), read(call).slug()).parsed();
  }

  /**
   * Parses the argument {@code resource} and checks it as if it were saved. The check rejects every
   * statement that the gateway does not classify as a query, so rendering a draft cannot write.
   */
  private LoadedDashboard parseDraft(ToolCall call) {
    String text = call.text("resource");
    Dashboard draft = ResourceParser.parseOne(Dashboard.class, "resource", text);
    Slug slug = new Slug(draft.namespaceOrDefault(), draft.getMetadata().getName());
    dashboards.service().check(call.caller(), slug.text(), text);
    return dashboards.loader().loadDraft(call.caller(), slug, draft);
  }

  private static Map<String, FilterValue> filters(ToolCall call) {
    Map<String, FilterValue> filters = new LinkedHashMap<>();
    for (JsonNode filter : call.arguments().path("filters")) {
      ObjectNode value = filter.deepCopy();
      String name = value.remove("name").asText();
      if (filters.put(name, JsonMappers.STRICT.convertValue(value, FilterValue.class)) != null) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "The filter '" + name + "' is given twice.",
            "Put all of its values into one entry.");
      }
    }
    return filters;
  }

  /** Prevents a draft's queries from counting as the cost of a stored dashboard of its name. */
  private static ReportCharts withMcpOrigin(ReportCharts charts) {
    return charts.mapQueries((_, query) -> query.withOrigin(Origin.MCP));
  }
}
