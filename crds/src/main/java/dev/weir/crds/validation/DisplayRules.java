package dev.weir.crds.validation;

import static dev.weir.crds.chart.ChartType.AREA;
import static dev.weir.crds.chart.ChartType.BAR;
import static dev.weir.crds.chart.ChartType.BOX_PLOT;
import static dev.weir.crds.chart.ChartType.GAUGE;
import static dev.weir.crds.chart.ChartType.HEAT_MAP;
import static dev.weir.crds.chart.ChartType.HISTOGRAM;
import static dev.weir.crds.chart.ChartType.LINE;
import static dev.weir.crds.chart.ChartType.PIVOT_TABLE;
import static dev.weir.crds.chart.ChartType.REGION_MAP;
import static dev.weir.crds.chart.ChartType.SCATTER;
import static dev.weir.crds.chart.ChartType.TIME_SERIES;

import dev.weir.crds.chart.CellColors;
import dev.weir.crds.chart.ChartAxis;
import dev.weir.crds.chart.ChartColumn;
import dev.weir.crds.chart.ChartDisplay;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.chart.ColorRule;
import dev.weir.crds.chart.Encoding;
import dev.weir.crds.chart.GaugeOptions;
import dev.weir.crds.chart.MeasureStyle;
import dev.weir.crds.chart.RegionMaps;
import dev.weir.crds.dashboard.Chart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects display options that would have no effect on a chart. The web app's {@code display.ts}
 * has the same rules, to offer only the options that apply.
 */
final class DisplayRules {
  private static final Set<ChartType> SERIES = Set.of(BAR, LINE, AREA, TIME_SERIES);
  private static final Set<ChartType> LABELED =
      Set.of(BAR, LINE, AREA, TIME_SERIES, HISTOGRAM, HEAT_MAP, SCATTER, REGION_MAP);
  private static final Set<ChartType> WITH_AXES =
      Set.of(BAR, LINE, AREA, TIME_SERIES, HISTOGRAM, HEAT_MAP, SCATTER, BOX_PLOT);
  private static final Set<ChartType> WITH_X_RANGE = Set.of(LINE, AREA, TIME_SERIES, SCATTER);

  private final String path;
  private final Chart chart;
  private final ChartDisplay display;
  private final List<Problem> problems = new ArrayList<>();

  private DisplayRules(String path, Chart chart, ChartDisplay display) {
    this.path = path + ".display.";
    this.chart = chart;
    this.display = display;
  }

  /** Returns the violations of the chart at {@code path}. */
  static List<Problem> check(String path, Chart chart) {
    if (chart.display() == null) {
      return checkTarget(path, chart, null);
    }
    DisplayRules rules = new DisplayRules(path, chart, chart.display());
    rules.checkSwitches();
    rules.checkAxes();
    rules.checkMeasures();
    rules.checkColors();
    rules.checkMap();
    rules.checkGauge();
    rules.checkCellColors();
    rules.problems.addAll(checkTarget(path, chart, chart.display().gauge()));
    return rules.problems;
  }

  /** Requires a value and exactly one target for a gauge. */
  private static List<Problem> checkTarget(String path, Chart chart, @Nullable GaugeOptions gauge) {
    if (chart.type() == GAUGE && chart.encoding().value() == null) {
      return List.of(Problem.of(path + ".encoding", "this chart type requires value", null));
    }
    boolean constant = gauge != null && gauge.target() != null;
    if (chart.type() != GAUGE || constant != (chart.encoding().compare() != null)) {
      return List.of();
    }
    return List.of(
        Problem.of(
            path + ".display.gauge.target",
            "the Gauge \"" + chart.name() + "\" has " + (constant ? "two targets" : "no target"),
            "set either this field or encoding.compare"));
  }

  private void checkSwitches() {
    boolean stacked = chart.type() == AREA || (chart.type() == BAR && chart.stacked());
    require(
        "percent",
        display.percent(),
        stacked && (hasSeries() || chart.encoding().y().size() > 1),
        "an Area or a stacked Bar chart with several series");
    require(
        "labels",
        display.labels(),
        LABELED.contains(chart.type()),
        "Bar, Line, Area, TimeSeries, Histogram, HeatMap, Scatter and RegionMap");
  }

  private void checkAxes() {
    ChartType type = chart.type();
    checkAxis("xAxis", display.xAxis(), WITH_AXES.contains(type), WITH_X_RANGE.contains(type));
    checkAxis("yAxis", display.yAxis(), WITH_AXES.contains(type), type != HEAT_MAP);
    List<String> secondary =
        display.measures().stream()
            .filter(measure -> measure.axis() == MeasureStyle.Axis.SECONDARY)
            .map(MeasureStyle::column)
            .toList();
    if (secondary.isEmpty()) {
      require(
          "secondaryAxis",
          display.secondaryAxis() != null,
          false,
          "a chart that has a measure with axis: Secondary");
      return;
    }
    checkAxis("secondaryAxis", display.secondaryAxis(), true, true);
    if (secondary.containsAll(chart.encoding().y())) {
      add("measures", "every measure is on the secondary axis", "leave one on the primary axis");
    }
  }

  private void checkAxis(String field, @Nullable ChartAxis axis, boolean exists, boolean numeric) {
    if (axis == null) {
      return;
    }
    require(field, true, exists, "chart types with axes");
    if (exists && axis.hasRange() && !numeric) {
      add(field, "this axis shows categories, so it has no range", "remove min and max");
    }
    if (axis.min() != null && axis.max() != null && axis.min() >= axis.max()) {
      add(field + ".min", "must be less than max", null);
    }
  }

  private void checkMeasures() {
    List<String> measures = styledMeasures();
    if (measures.isEmpty()) {
      require(
          "measures",
          !display.measures().isEmpty(),
          false,
          "a PivotTable, and to Bar, Line, Area, TimeSeries, Histogram and Scatter without"
              + " encoding.series");
      return;
    }
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < display.measures().size(); i++) {
      MeasureStyle measure = display.measures().get(i);
      String field = ResourcePaths.item("measures", i);
      if (!measures.contains(measure.column())) {
        add(
            field + ".column",
            "\"" + measure.column() + "\" is not a measure of this chart",
            Suggestion.hint(measure.column(), measures)
                .orElse("measures: " + String.join(", ", measures)));
      } else if (!seen.add(measure.column())) {
        add(field + ".column", "\"" + measure.column() + "\" is listed twice", null);
      }
      checkMeasure(field, measure);
    }
  }

  private void checkMeasure(String field, MeasureStyle measure) {
    boolean series = SERIES.contains(chart.type());
    boolean pivot = chart.type() == PIVOT_TABLE;
    String named = "Bar, Line, Area, TimeSeries and PivotTable";
    require(field + ".title", measure.title() != null, series || pivot, named);
    require(field + ".format", measure.format() != null, series || pivot, named);
    require(field + ".color", measure.color() != null, !pivot, "charts, not to a PivotTable");
    boolean mixable = series && !display.percent() && !(chart.type() == BAR && chart.horizontal());
    String mixed = "a vertical Bar, Line, Area or TimeSeries chart without percent";
    require(field + ".mark", measure.mark() != null, mixable, mixed);
    require(field + ".axis", measure.axis() != null, mixable, mixed);
  }

  /** Returns the columns that {@code display.measures} may name. */
  private List<String> styledMeasures() {
    Encoding encoding = chart.encoding();
    return switch (chart.type()) {
      case PIVOT_TABLE ->
          Stream.concat(Stream.of(encoding.value()), encoding.values().stream())
              .filter(Objects::nonNull)
              .toList();
      case BAR, LINE, AREA, TIME_SERIES -> hasSeries() ? List.of() : encoding.y();
      case HISTOGRAM -> encoding.y().stream().limit(1).toList();
      case SCATTER -> hasSeries() ? List.of() : encoding.y().stream().limit(1).toList();
      default -> List.of();
    };
  }

  private void checkColors() {
    boolean colored =
        switch (chart.type()) {
          case PIE, SANKEY -> true;
          case BAR -> hasSeries() || chart.encoding().y().size() == 1;
          case LINE, AREA, TIME_SERIES, SCATTER, TREEMAP -> hasSeries();
          case POINT_MAP -> hasSeries() && chart.encoding().value() == null;
          default -> false;
        };
    require(
        "colors",
        !display.colors().isEmpty(),
        colored,
        "Pie, Sankey, a Bar chart with one measure, and charts colored by encoding.series");
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < display.colors().size(); i++) {
      String value = display.colors().get(i).value();
      if (!seen.add(value)) {
        add(ResourcePaths.item("colors", i) + ".value", "\"" + value + "\" is listed twice", null);
      }
    }
  }

  private void checkMap() {
    String map = display.map();
    require("map", map != null, chart.type() == REGION_MAP, "RegionMap");
    if (map != null && !RegionMaps.exists(map)) {
      add(
          "map",
          "there is no map of \"" + map + "\"",
          "use World or the ISO 3166-1 alpha-2 code of a country with states or provinces, such"
              + " as US or GB");
    }
  }

  private void checkGauge() {
    GaugeOptions gauge = display.gauge();
    require("gauge", gauge != null, chart.type() == GAUGE, "Gauge");
    if (gauge == null) {
      return;
    }
    if (gauge.target() != null && gauge.target() <= 0) {
      add("gauge.target", "must be greater than zero", null);
    }
    require(
        "gauge.shape",
        gauge.shape() != null,
        chart.encoding().x() == null,
        "a Gauge without encoding.x");
  }

  private void checkCellColors() {
    boolean pivot = chart.type() == PIVOT_TABLE;
    boolean table = pivot || chart.type() == ChartType.TABLE;
    require("cellColors", !display.cellColors().isEmpty(), table, "Table and PivotTable");
    List<String> shown =
        pivot ? styledMeasures() : chart.columns().stream().map(ChartColumn::name).toList();
    Set<String> seen = new HashSet<>();
    for (int i = 0; table && i < display.cellColors().size(); i++) {
      CellColors colors = display.cellColors().get(i);
      String field = ResourcePaths.item("cellColors", i);
      String column = "\"" + colors.column() + "\"";
      if (!shown.isEmpty() && !shown.contains(colors.column())) {
        add(
            field + ".column",
            column + " is not a " + (pivot ? "measure" : "column") + " of this chart",
            Suggestion.hint(colors.column(), shown).orElse("use " + String.join(", ", shown)));
      } else if (!seen.add(colors.column())) {
        add(field + ".column", column + " is listed twice", null);
      }
      if (colors.rules().isEmpty() && colors.scale() == null) {
        add(field, "has neither rules nor a scale", "add one, or remove the entry");
      }
      for (int j = 0; j < colors.rules().size(); j++) {
        checkRule(ResourcePaths.item(field + ".rules", j), colors.rules().get(j));
      }
    }
  }

  private void checkRule(String field, ColorRule rule) {
    if ((rule.value() == null) == (rule.text() == null)) {
      add(field, "exactly one of value and text must be given", null);
    } else if (rule.text() != null && rule.operator() != ColorRule.Operator.EQUAL) {
      add(field + ".operator", "a rule with text accepts only Equal", "use value for a threshold");
    }
  }

  private boolean hasSeries() {
    return chart.encoding().series() != null || chart.encoding().color() != null;
  }

  private void require(String field, boolean isSet, boolean applies, String charts) {
    if (isSet && !applies) {
      add(field, "applies only to " + charts, "remove it");
    }
  }

  private void add(String field, String message, @Nullable String hint) {
    problems.add(Problem.of(path + field, message, hint));
  }
}
