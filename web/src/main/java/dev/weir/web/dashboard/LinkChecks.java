package dev.weir.web.dashboard;

import dev.weir.content.ContentCache;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.ChartLink;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.LinkFilter;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Suggestion;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.identity.ContentName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the links of a dashboard against their targets and the results of their charts. */
record LinkChecks(DashboardLoader dashboards, Caller caller, LoadedDashboard draft) {
  /**
   * Returns the problems of a chart's links. A link that was saved before may have lost its target,
   * which must not block other edits. The target of a declared dashboard may be applied later,
   * because dashboards can link to each other.
   */
  List<Problem> check(String chartPath, Chart chart, List<ResultColumn> columns) {
    List<Problem> problems = new ArrayList<>();
    for (int i = 0; i < chart.links().size(); i++) {
      ChartLink link = chart.links().get(i);
      String path = chartPath + ".links[" + i + "]";
      Optional<LoadedDashboard> target = findTarget(link);
      ContentName name = new ContentName(ContentKind.DASHBOARD, link.dashboard());
      if (target.isEmpty()
          && !draft.referrer().declared()
          && draft.referrer().findId(name).isEmpty()) {
        problems.add(missing(path, link));
      }
      for (int j = 0; j < link.filters().size(); j++) {
        LinkFilter mapping = link.filters().get(j);
        String at = path + ".filters[" + j + "]";
        checkField(at, chart, mapping, columns).ifPresent(problems::add);
        target.flatMap(found -> checkFilter(at, mapping, found)).ifPresent(problems::add);
      }
    }
    return problems;
  }

  /** Returns a problem for each link whose target does not exist at present. */
  List<Problem> listMissing() {
    List<Problem> problems = new ArrayList<>();
    List<Chart> charts = draft.spec().charts();
    for (int i = 0; i < charts.size(); i++) {
      List<ChartLink> links = charts.get(i).links();
      for (int j = 0; j < links.size(); j++) {
        if (findTarget(links.get(j)).isEmpty()) {
          problems.add(missing("spec.charts[" + i + "].links[" + j + "]", links.get(j)));
        }
      }
    }
    return problems;
  }

  private Optional<LoadedDashboard> findTarget(ChartLink link) {
    return link.dashboard().equals(draft.slug().name())
        ? Optional.of(draft)
        : dashboards
            .findLinked(draft, link)
            .filter(found -> found.stored().summary().mayRead(caller))
            .map(ContentCache.Entry::parsed);
  }

  private static Problem missing(String path, ChartLink link) {
    return Problem.of(
        path + ".dashboard",
        "there is no dashboard \"" + link.dashboard() + "\", or it is not shared with you",
        "create or restore it, or link to another dashboard");
  }

  private static Optional<Problem> checkField(
      String path, Chart chart, LinkFilter mapping, List<ResultColumn> columns) {
    StructuredQuery query = chart.structuredQuery();
    List<String> names =
        query == null || query.listsRows()
            ? columns.stream().map(ResultColumn::name).toList()
            : query.dimensions().stream().map(QueryDimension::columnName).toList();
    String field = mapping.field();
    // The columns are unknown while a Trino cluster is not running.
    if (field == null || columns.isEmpty() || names.stream().anyMatch(field::equalsIgnoreCase)) {
      return Optional.empty();
    }
    return Optional.of(
        Problem.of(
            path + ".field",
            "the chart's marks have no column \"" + field + "\"",
            Suggestion.hint(field, names).orElse("use a column by which the chart groups")));
  }

  private Optional<Problem> checkFilter(String path, LinkFilter mapping, LoadedDashboard target) {
    Filter filter = target.filters().get(mapping.filter());
    if (filter == null) {
      // Like a table, the filter may be added later, so an applier tries again.
      return Optional.of(
          Problem.of(
                  path + ".filter",
                  "the dashboard \""
                      + target.slug().name()
                      + "\" has no filter \""
                      + mapping.filter()
                      + "\"",
                  Suggestion.hint(mapping.filter(), target.filters().keySet()).orElse(null))
              .withMissingTable());
    }
    Filter source = mapping.fromFilter() == null ? null : draft.filters().get(mapping.fromFilter());
    return source == null || source.type() == filter.type()
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                path + ".fromFilter",
                "the filters \""
                    + source.name()
                    + "\" and \""
                    + filter.name()
                    + "\" have different types",
                "choose a filter of the same type"));
  }
}
