package dev.weir.web.dashboard;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.ChartDataRequest;
import dev.weir.content.dashboard.ChartQuery;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.dashboard.Chart;
import dev.weir.web.api.dashboard.WarmDashboardRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes the queries of an opened dashboard to {@link QueryGateway#warm}. Thread-safe. */
public final class DashboardWarmer {
  /** Further requests of a user for a dashboard within this interval are ignored. */
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final int VISITS_MAX = 10_000;

  private record Visit(String callerId, String slug) {}

  private final DashboardLoader dashboards;
  private final ChartCompiler compiler;
  private final QueryGateway gateway;
  private final Cache<Visit, Boolean> recent =
      Caffeine.newBuilder().maximumSize(VISITS_MAX).expireAfterWrite(INTERVAL).build();

  DashboardWarmer(DashboardLoader dashboards, ChartCompiler compiler, QueryGateway gateway) {
    this.dashboards = dashboards;
    this.compiler = compiler;
    this.gateway = gateway;
  }

  /**
   * Warms the cluster of a dashboard. Skips the charts whose data request would fail.
   *
   * @throws WeirException RESOURCE_NOT_FOUND or PERMISSION_DENIED for the dashboard
   */
  public void warm(Caller caller, String slug, WarmDashboardRequest request) {
    LoadedDashboard dashboard = dashboards.load(caller, slug).parsed();
    if (recent.asMap().putIfAbsent(new Visit(caller.id(), slug), true) == null) {
      gateway.warm(
          queries(caller, dashboard, request.shown()),
          queries(caller, dashboard, request.hidden()));
    }
  }

  private List<QueryRequest> queries(
      Caller caller, LoadedDashboard dashboard, @Nullable Map<String, ChartDataRequest> requests) {
    return dashboard.spec().charts().stream()
        .filter(chart -> requests != null && requests.containsKey(chart.name()))
        .flatMap(chart -> query(caller, dashboard, chart, requests.get(chart.name())))
        .toList();
  }

  private Stream<QueryRequest> query(
      Caller caller, LoadedDashboard dashboard, Chart chart, @Nullable ChartDataRequest request) {
    try {
      if (request != null && request.asOf() != null && !request.asOf().isBlank()) {
        caller.requireHistory();
      }
      return Stream.of(
          ChartRunner.request(
              compiler.view(caller, dashboard, request).chart(chart.name()),
              ChartQuery.isPivot(chart)));
    } catch (WeirException invalid) {
      return Stream.empty();
    }
  }
}
