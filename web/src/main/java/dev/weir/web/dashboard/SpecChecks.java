package dev.weir.web.dashboard;

import dev.weir.content.dashboard.FilterValues;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.LayoutItem;
import dev.weir.crds.validation.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks the layout and filter defaults of a dashboard, which the CRD schema does not validate.
 * Pure functions.
 */
final class SpecChecks {
  private SpecChecks() {}

  /** Returns all problems in the dashboard's layout and in the default values of its filters. */
  static List<Problem> check(DashboardSpec spec) {
    List<Problem> problems = new ArrayList<>();
    layout(spec, problems);
    defaults(spec.filters(), problems);
    return problems;
  }

  private static void layout(DashboardSpec spec, List<Problem> problems) {
    List<LayoutItem> items = spec.layout();
    Map<String, String> tabs = tabs(spec);
    Set<String> placed = new HashSet<>();
    for (int i = 0; i < items.size(); i++) {
      LayoutItem item = items.get(i);
      String path = "spec.layout[" + i + "]";
      if (!placed.add(item.chart())) {
        problems.add(
            Problem.of(
                path,
                "chart \"" + item.chart() + "\" appears twice in the layout",
                "remove one of the layout entries"));
      }
      for (int j = 0; j < i; j++) {
        boolean sameTab =
            tabs.getOrDefault(items.get(j).chart(), "").equals(tabs.getOrDefault(item.chart(), ""));
        if (sameTab && overlap(items.get(j), item)) {
          problems.add(
              Problem.of(
                  path,
                  "chart \"" + item.chart() + "\" overlaps chart \"" + items.get(j).chart() + "\"",
                  "move one of the overlapping charts"));
        }
      }
    }
  }

  /** Returns the tab name of each chart. */
  private static Map<String, String> tabs(DashboardSpec spec) {
    String first = spec.tabs().isEmpty() ? "" : spec.tabs().getFirst().name();
    return spec.charts().stream()
        .collect(
            Collectors.toMap(
                Chart::name, chart -> chart.tab() == null ? first : chart.tab(), (a, b) -> a));
  }

  private static boolean overlap(LayoutItem a, LayoutItem b) {
    return a.x() < b.x() + b.w()
        && b.x() < a.x() + a.w()
        && a.y() < b.y() + b.h()
        && b.y() < a.y() + a.h();
  }

  private static void defaults(List<Filter> filters, List<Problem> problems) {
    for (int i = 0; i < filters.size(); i++) {
      Filter filter = filters.get(i);
      try {
        FilterValues.check(filter, FilterValues.initial(filter));
      } catch (WeirException e) {
        problems.add(Problem.of("spec.filters[" + i + "].default", e.getMessage(), null));
      }
    }
  }
}
