package dev.weir.web.dashboard;

import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.DashboardView;
import dev.weir.content.dashboard.DrillRequest;
import dev.weir.content.dashboard.PreparedChart;
import dev.weir.content.query.TableName;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.web.api.dashboard.DrillResponse;
import dev.weir.web.api.model.SourceFields;
import dev.weir.web.model.FieldLister;
import dev.weir.web.rows.EncodedRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serves the drill-downs of charts, with the caller's privileges. They show more than the dashboard
 * does, so guest tokens cannot reach them. Thread-safe.
 */
public final class DrillService {
  private static final DrillRequest CHART_ITSELF = new DrillRequest(null, null, null);

  private final DashboardLoader dashboards;
  private final ChartCompiler compiler;
  private final QueryGateway gateway;
  private final FieldLister fields;

  DrillService(
      DashboardLoader dashboards,
      ChartCompiler compiler,
      QueryGateway gateway,
      FieldLister fields) {
    this.dashboards = dashboards;
    this.compiler = compiler;
    this.gateway = gateway;
    this.fields = fields;
  }

  /** Lists the fields by which a chart can be broken down. */
  public SourceFields listFields(Caller caller, String slug, String chart) {
    return fields.list(caller, view(caller, slug, CHART_ITSELF).source(chart));
  }

  /**
   * Runs a drill-down.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, or the query's failure
   */
  public EncodedRows read(
      Caller caller, String slug, String chart, @Nullable DrillRequest request) {
    DrillRequest drill = Objects.requireNonNullElse(request, CHART_ITSELF);
    PreparedChart prepared = view(caller, slug, drill).drill(chart, drill, false);
    return ChartRunner.run(
        gateway, prepared, Objects.requireNonNull(prepared.structured()).query().totals() != null);
  }

  /**
   * Returns the structured query of a drill-down, which gives the same rows without the dashboard.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST
   */
  public DrillResponse resolve(
      Caller caller, String slug, String chart, @Nullable DrillRequest request) {
    DrillRequest drill = Objects.requireNonNullElse(request, CHART_ITSELF);
    PreparedChart prepared = view(caller, slug, drill).drill(chart, drill, true);
    PreparedChart.Structured structured = Objects.requireNonNull(prepared.structured());
    return new DrillResponse(
        structured.query(),
        structured.compiled().sql(),
        structured.compiled().formats(),
        omittedFilters(prepared.request()));
  }

  private List<String> omittedFilters(QueryRequest query) {
    List<String> omitted = new ArrayList<>();
    List<String> read = query.filters().isEmpty() ? List.of() : gateway.describe(query).tables();
    for (TableFilter filter : query.filters()) {
      String table = TableName.of(filter.table(), query.defaultNamespace()).text();
      if (read.stream().anyMatch(table::equalsIgnoreCase)) {
        omitted.add(table + "." + filter.column());
      }
    }
    return omitted.stream().distinct().toList();
  }

  private DashboardView view(Caller caller, String slug, DrillRequest drill) {
    return compiler.view(caller, dashboards.load(caller, slug).parsed(), drill.view());
  }
}
