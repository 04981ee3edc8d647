package dev.weir.crds.validation;

import dev.weir.contracts.error.Excerpts;
import dev.weir.crds.Patterns;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.ChartLink;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.LinkFilter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates the links of a chart, as far as that is possible without their targets. */
final class LinkRules {
  private static final Pattern NAME = Pattern.compile(Patterns.OBJECT_NAME);

  private LinkRules() {}

  static List<Problem> check(String chartPath, Chart chart, List<Filter> filters) {
    List<Problem> problems = new ArrayList<>();
    if (chart.type() == ChartType.TEXT && !chart.links().isEmpty()) {
      problems.add(
          Problem.of(
              chartPath + ".links", "a Text chart has no marks", "write the link in its Markdown"));
    }
    List<String> names = filters.stream().map(Filter::name).toList();
    for (int i = 0; i < chart.links().size(); i++) {
      ChartLink link = chart.links().get(i);
      String path = ResourcePaths.item(chartPath + ".links", i);
      if (!NAME.matcher(link.dashboard()).matches()) {
        problems.add(
            Problem.of(
                path + ".dashboard",
                "\"" + Excerpts.of(link.dashboard(), 60) + "\" is not the name of a dashboard",
                "a link opens another dashboard, never a URL or script; use its metadata.name"));
      }
      checkFilters(path + ".filters", link, names, problems);
    }
    return problems;
  }

  private static void checkFilters(
      String listPath, ChartLink link, List<String> names, List<Problem> problems) {
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < link.filters().size(); i++) {
      LinkFilter mapping = link.filters().get(i);
      String path = ResourcePaths.item(listPath, i);
      if (!seen.add(mapping.filter())) {
        problems.add(
            Problem.of(
                path + ".filter",
                "\"" + mapping.filter() + "\" is listed twice",
                "remove one entry"));
      }
      if ((mapping.field() == null) == (mapping.fromFilter() == null)) {
        problems.add(Problem.of(path, "exactly one of field and fromFilter must be given", null));
      } else if (mapping.fromFilter() != null && !names.contains(mapping.fromFilter())) {
        problems.add(
            Problem.of(
                path + ".fromFilter",
                "\"" + mapping.fromFilter() + "\" is not defined in filters",
                Suggestion.hint(mapping.fromFilter(), names).orElse(null)));
      }
    }
  }
}
