package dev.weir.crds.validation;

import dev.weir.contracts.error.WeirException;
import dev.weir.crds.WeirResource;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.chart.Encoding;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterType;
import dev.weir.crds.dashboard.Tab;
import dev.weir.crds.notebook.Cell;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportSpec;
import dev.weir.crds.schedule.CronSchedule;
import dev.weir.crds.schedule.Schedule;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.table.Table;
import dev.weir.crds.user.ServiceUser;
import dev.weir.crds.warehouse.Warehouse;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validation rules that are not in the CRD schema, because they would exceed the API server's cost
 * budget or apply to only one chart type. On Kubernetes, violations appear as {@code
 * Accepted=False}.
 */
public final class ContentRules {

  private static final int BOX_COLUMNS = 5;

  private ContentRules() {}

  /** Returns the violations in a resource that conforms to its schema. */
  public static List<Problem> check(WeirResource<?, ?> resource) {
    return switch (resource) {
      case Dashboard dashboard -> checkDashboard(dashboard.getSpec());
      case Notebook notebook -> checkNotebook(notebook.getSpec());
      case Report report -> checkReport(report.getSpec());
      case Warehouse warehouse -> WarehouseRules.check(warehouse);
      case Backup backup -> checkSchedule(backup.getSpec().schedule());
      case Table table -> TableRules.check(table.getSpec());
      case ServiceUser user -> ServiceUserRules.check(user);
      case Stream stream -> StreamRules.check(stream);
      case ComputeCluster cluster -> TrinoRules.check(cluster.getSpec());
      default -> List.of();
    };
  }

  private static List<Problem> checkReport(ReportSpec spec) {
    List<Problem> problems = new ArrayList<>(checkSchedule(spec.schedule()));
    problems.addAll(ReportRules.check(spec));
    return problems;
  }

  private static List<Problem> checkDashboard(DashboardSpec spec) {
    List<Problem> problems = new ArrayList<>(CalendarRules.check("spec.calendar", spec.calendar()));
    List<String> tabs = spec.tabs().stream().map(Tab::name).toList();
    for (int i = 0; i < spec.charts().size(); i++) {
      Chart chart = spec.charts().get(i);
      String path = ResourcePaths.item("spec.charts", i);
      checkEncoding(path, chart.type(), chart.encoding(), problems);
      problems.addAll(DisplayRules.check(path, chart));
      problems.addAll(LinkRules.check(path, chart, spec.filters()));
      if (chart.tab() != null && !tabs.contains(chart.tab())) {
        problems.add(
            Problem.of(
                path + ".tab",
                "\"" + chart.tab() + "\" is not defined in tabs",
                Suggestion.hint(chart.tab(), tabs).orElse(null)));
      }
    }
    for (int i = 0; i < tabs.size(); i++) {
      if (tabs.indexOf(tabs.get(i)) < i) {
        problems.add(
            Problem.of(
                ResourcePaths.item("spec.tabs", i),
                "duplicate tab name \"" + tabs.get(i) + "\"",
                null));
      }
    }
    for (int i = 0; i < spec.filters().size(); i++) {
      checkFilter(ResourcePaths.item("spec.filters", i), spec.filters().get(i), problems);
    }
    return problems;
  }

  private static void checkFilter(String path, Filter filter, List<Problem> problems) {
    if (filter.initial() == null) {
      return;
    }
    boolean values = filter.type() == FilterType.VALUES;
    boolean bounds = filter.initial().min() != null || filter.initial().max() != null;
    if (values && bounds) {
      problems.add(
          Problem.of(path + ".default", "a Values filter accepts values, not min or max", null));
    }
    if (!values && !filter.initial().values().isEmpty()) {
      problems.add(
          Problem.of(path + ".default", "a range filter accepts min and max, not values", null));
    }
  }

  private static List<Problem> checkSchedule(@Nullable Schedule schedule) {
    if (schedule == null) {
      return List.of();
    }
    String field = "spec.schedule.timeZone";
    try {
      ZoneId zone = CronSchedule.zone(schedule.timeZone());
      field = "spec.schedule.cron";
      CronSchedule unused = CronSchedule.parse(schedule.cron(), zone);
      return List.of();
    } catch (WeirException e) {
      return List.of(Problem.of(field, e.getMessage(), e.hint()));
    }
  }

  private static List<Problem> checkNotebook(NotebookSpec spec) {
    List<Cell> cells = spec.cells();
    List<Problem> problems = new ArrayList<>(checkSchedule(spec.schedule()));
    Set<String> names = new HashSet<>();
    Set<String> earlier = new LinkedHashSet<>();
    for (int i = 0; i < cells.size(); i++) {
      Cell cell = cells.get(i);
      if (!names.add(cell.name())) {
        problems.add(
            Problem.of(
                ResourcePaths.item("spec.cells", i) + ".name",
                "\"" + cell.name() + "\" is the name of an earlier cell",
                "cells must have different names"));
      }
      if (cell.chart() != null) {
        String path = ResourcePaths.item("spec.cells", i) + ".chart";
        checkEncoding(path, cell.chart().type(), cell.chart().encoding(), problems);
        problems.addAll(DisplayRules.check(path, cell.chart().toChart(cell.name())));
        if (!earlier.contains(cell.chart().query())) {
          problems.add(
              Problem.of(
                  path + ".query",
                  "\"" + cell.chart().query() + "\" is not a query cell above this one",
                  Suggestion.hint(cell.chart().query(), earlier).orElse(null)));
        }
      }
      if (cell.sql() != null) {
        earlier.add(cell.name());
      }
    }
    return problems;
  }

  private static void checkEncoding(
      String path, ChartType type, Encoding encoding, List<Problem> problems) {
    missing(type, encoding)
        .ifPresent(
            fields ->
                problems.add(
                    Problem.of(path + ".encoding", "this chart type requires " + fields, null)));
    if (!encoding.columns().isEmpty() && (type != ChartType.PIVOT_TABLE || encoding.x() == null)) {
      problems.add(
          Problem.of(
              path + ".encoding.columns", "applies only to a PivotTable with x", "remove it"));
    }
  }

  private static Optional<String> missing(ChartType type, Encoding encoding) {
    boolean xAndY = encoding.x() != null && !encoding.y().isEmpty();
    return switch (type) {
      case BIG_NUMBER -> need(encoding.value() != null, "value");
      case HEAT_MAP, SANKEY -> need(xAndY && encoding.value() != null, "x, y and value");
      case PIVOT_TABLE ->
          need(
              (encoding.x() != null || !encoding.y().isEmpty()) && encoding.value() != null,
              "value, and x or y");
      case POINT_MAP -> need(xAndY, "x (longitude) and y (latitude)");
      case PIE, CALENDAR, FUNNEL, TREEMAP, REGION_MAP ->
          need(encoding.x() != null && encoding.value() != null, "x and value");
      case BOX_PLOT ->
          need(
              encoding.x() != null && encoding.y().size() == BOX_COLUMNS,
              "x and five columns in y: minimum, first quartile, median, third "
                  + "quartile, maximum");
      case TIME_SERIES, LINE, AREA, BAR, HISTOGRAM, SCATTER -> need(xAndY, "x and y");
      default -> Optional.empty();
    };
  }

  private static Optional<String> need(boolean present, String fields) {
    return present ? Optional.empty() : Optional.of(fields);
  }
}
