package dev.weir.web.dashboard;

import dev.weir.access.GuestDisclosure;
import dev.weir.content.Slug;
import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.PreparedChart;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.database.identity.ContentKey;
import dev.weir.web.content.ContentHealth;
import dev.weir.web.rows.EncodedRows;
import org.jspecify.annotations.Nullable;

/**
 * Serves chart data. This is a hot path: it reads the dashboard from memory, calls the gateway once
 * and returns encoded bytes. The gateway enforces table privileges by running each query as the
 * caller. Thread-safe.
 */
public final class ChartDataService {
  private final DashboardLoader dashboards;
  private final ChartCompiler compiler;
  private final QueryGateway gateway;
  private final ContentHealth health;

  public ChartDataService(
      DashboardLoader dashboards,
      ChartCompiler compiler,
      QueryGateway gateway,
      ContentHealth health) {
    this.compiler = compiler;
    this.dashboards = dashboards;
    this.gateway = gateway;
    this.health = health;
  }

  /**
   * Runs a chart's query.
   *
   * @param request filters and options; null for the defaults
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, or the query's failure
   */
  public EncodedRows read(
      Caller caller, String slug, String chart, @Nullable ChartDataRequest request) {
    LoadedDashboard dashboard = dashboards.load(caller, slug).parsed();
    PreparedChart prepared = compiler.view(caller, dashboard, request).chart(chart);
    ContentKey key = dashboards.key(caller, slug);
    try {
      EncodedRows rows = ChartRunner.run(gateway, prepared, dashboard.chart(chart));
      health.succeeded(key, chart);
      return rows;
    } catch (WeirException e) {
      // A failure under filters may be caused by their values.
      PreparedChart.Structured structured = prepared.structured();
      if (prepared.request().filters().isEmpty()
          && (structured == null
              || structured.query().equals(dashboard.chart(chart).structuredQuery()))) {
        health.failed(caller, key, chart, e);
      }
      throw GuestDisclosure.failure(caller, e);
    }
  }

  /**
   * Runs a chart of an unsaved dashboard with default filter values.
   *
   * @param json the Dashboard resource
   * @throws WeirException INVALID_RESOURCE, RESOURCE_NOT_FOUND, or the query's failure
   */
  public EncodedRows preview(Caller caller, String slug, String json, String chart) {
    Dashboard resource = ResourceParser.parseOne(Dashboard.class, "request", json);
    LoadedDashboard dashboard = dashboards.loadDraft(caller, Slug.parse(slug), resource);
    ModelAccess.require(compiler.sources(), dashboards, caller, dashboard, dashboard.chart(chart));
    ModelAccess.requireForFilters(compiler.sources(), dashboards, caller, dashboard);
    return ChartRunner.run(
        gateway, compiler.view(caller, dashboard, null).chart(chart), dashboard.chart(chart));
  }
}
