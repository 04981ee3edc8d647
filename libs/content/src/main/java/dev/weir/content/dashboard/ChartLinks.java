package dev.weir.content.dashboard;

import dev.weir.content.query.Mark;
import dev.weir.contracts.caller.Caller;
import dev.weir.crds.dashboard.ChartLink;
import dev.weir.crds.dashboard.Filter;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Resolves the links from the marks of a chart to other dashboards. Thread-safe. */
public final class ChartLinks {
  private final DashboardLoader dashboards;
  private final ChartCompiler compiler;

  public ChartLinks(DashboardLoader dashboards, ChartCompiler compiler) {
    this.dashboards = dashboards;
    this.compiler = compiler;
  }

  /**
   * Returns the links of a chart, in the order of its {@code links}.
   *
   * @throws WeirException RESOURCE_NOT_FOUND for the dashboard or chart, BAD_REQUEST
   */
  public List<ResolvedLink> resolve(
      Caller caller, String slug, String name, @Nullable LinkRequest request) {
    LoadedDashboard dashboard = dashboards.load(caller, slug).parsed();
    ChartDataRequest view = request == null ? null : request.view();
    Mark mark = request == null || request.mark() == null ? new Mark(null, null) : request.mark();
    List<SelectedValue> selected = compiler.view(caller, dashboard, view).listSelected(name, mark);
    return dashboard.chart(name).links().stream()
        .map(
            link ->
                dashboards
                    .findLinked(dashboard, link)
                    .filter(target -> target.stored().summary().mayRead(caller))
                    .map(target -> resolve(link, target.parsed(), selected, view))
                    .orElseGet(() -> unavailable(link)))
        .toList();
  }

  private ResolvedLink resolve(
      ChartLink link,
      LoadedDashboard target,
      List<SelectedValue> selected,
      @Nullable ChartDataRequest view) {
    Map<Filter, Set<String>> filters = new LinkedHashMap<>();
    for (Filter filter : target.spec().filters()) {
      filters.put(filter, SelectedValue.columnsOf(compiler.sources(), target, filter));
    }
    LinkedFilters linked = LinkedFilters.of(link, selected, filters);
    StringBuilder query = new StringBuilder();
    linked
        .values()
        .forEach(
            (filter, value) -> {
              if (value.restricts() || FilterValues.initial(filter).restricts()) {
                query.append(FilterText.urlParameters(filter, value));
              }
            });
    Instant asOf = ChartQuery.asOf(view == null ? null : view.asOf());
    if (asOf != null) {
      query.append("&asof=").append(FilterText.urlEncode(asOf.toString()));
    }
    return new ResolvedLink(
        Objects.requireNonNullElse(link.title(), target.spec().title()),
        "/d/"
            + FilterText.urlEncode(target.slug().text())
            + (query.isEmpty() ? "" : "?" + query.substring(1)),
        linked.omitted(),
        null);
  }

  /** Does not reveal whether a private dashboard exists. */
  private static ResolvedLink unavailable(ChartLink link) {
    return new ResolvedLink(
        Objects.requireNonNullElse(link.title(), link.dashboard()),
        null,
        List.of(),
        "The dashboard '" + link.dashboard() + "' no longer exists or is not shared with you.");
  }
}
