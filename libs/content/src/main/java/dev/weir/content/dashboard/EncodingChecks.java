package dev.weir.content.dashboard;

import dev.weir.contracts.query.ResultColumn;
import dev.weir.crds.chart.CellColors;
import dev.weir.crds.chart.ChartAxis;
import dev.weir.crds.chart.ChartColumn;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.chart.Encoding;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Suggestion;
import dev.weir.types.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the columns referenced by a chart exist in its query result and have suitable types.
 * Has no side effects.
 */
public final class EncodingChecks {
  private final String path;
  private final String chart;
  private final List<String> columns;
  private final Map<String, String> types;
  private final List<Problem> problems = new ArrayList<>();

  private EncodingChecks(String path, String chart, List<ResultColumn> columns) {
    this.path = path;
    this.chart = chart;
    this.columns = columns.stream().map(ResultColumn::name).toList();
    this.types =
        columns.stream()
            .collect(Collectors.toMap(ResultColumn::name, ResultColumn::type, (a, b) -> a));
  }

  /**
   * Returns all problems with the chart's column references.
   *
   * @param path field path of the chart in its resource
   * @param columns columns of the chart's query result
   */
  public static List<Problem> check(String path, Chart chart, List<ResultColumn> columns) {
    EncodingChecks checks = new EncodingChecks(path, chart.name(), columns);
    checks.checkColumnsExist(chart);
    checks.checkColumnTypes(chart.type(), chart.encoding());
    ChartAxis xAxis = chart.display() == null ? null : chart.display().xAxis();
    if (xAxis != null && xAxis.hasRange()) {
      checks.requireNumeric("display.xAxis", chart.encoding().x());
    }
    if (chart.display() != null) {
      checks.checkCellColors(chart.display().cellColors());
    }
    return checks.problems;
  }

  private void checkCellColors(List<CellColors> all) {
    for (int i = 0; i < all.size(); i++) {
      CellColors colors = all.get(i);
      String field = "display.cellColors[" + i + "].column";
      requireColumn(field, colors.column());
      if (colors.scale() != null || colors.rules().stream().anyMatch(r -> r.value() != null)) {
        requireNumeric(field, colors.column());
      }
      String type = types.get(colors.column());
      if (type != null
          && colors.rules().stream().anyMatch(rule -> rule.text() != null)
          && (SqlType.of(type).isNumber() || SqlType.of(type).hasDate())) {
        problems.add(
            wrongType(
                field, colors.column(), type, "a rule with text needs a string or boolean column"));
      }
    }
  }

  private void checkColumnsExist(Chart chart) {
    Encoding encoding = chart.encoding();
    requireColumn("encoding.x", encoding.x());
    for (int i = 0; i < encoding.y().size(); i++) {
      requireColumn("encoding.y[" + i + "]", encoding.y().get(i));
    }
    requireColumn("encoding.series", encoding.series());
    requireColumn("encoding.color", encoding.color());
    requireColumn("encoding.value", encoding.value());
    requireColumn("encoding.size", encoding.size());
    requireColumn("encoding.label", encoding.label());
    requireColumn("encoding.compare", encoding.compare());
    for (int i = 0; i < encoding.values().size(); i++) {
      requireColumn("encoding.values[" + i + "]", encoding.values().get(i));
      requireNumeric("encoding.values[" + i + "]", encoding.values().get(i));
    }
    for (int i = 0; i < encoding.columns().size(); i++) {
      requireColumn("encoding.columns[" + i + "]", encoding.columns().get(i));
    }
    List<ChartColumn> tableColumns = chart.columns();
    for (int i = 0; i < tableColumns.size(); i++) {
      requireColumn("columns[" + i + "].name", tableColumns.get(i).name());
    }
    if (chart.crossFilter() != null) {
      requireColumn("crossFilter.field", chart.crossFilter().field());
    }
  }

  /**
   * Checks that the chart's columns have suitable types. Chart types without a case below are not
   * checked, because they also accept numeric strings.
   */
  private void checkColumnTypes(ChartType type, Encoding encoding) {
    switch (type) {
      case POINT_MAP -> {
        requireNumeric("encoding.x", encoding.x());
        encoding.y().stream().findFirst().ifPresent(name -> requireNumeric("encoding.y[0]", name));
        requireNumeric("encoding.size", encoding.size());
        requireNumeric("encoding.value", encoding.value());
      }
      case CALENDAR -> {
        requireTemporal("encoding.x", encoding.x());
        requireNumeric("encoding.value", encoding.value());
      }
      case REGION_MAP, FUNNEL, TREEMAP, SANKEY, PIVOT_TABLE ->
          requireNumeric("encoding.value", encoding.value());
      case GAUGE -> {
        requireNumeric("encoding.value", encoding.value());
        requireNumeric("encoding.compare", encoding.compare());
      }
      case BOX_PLOT -> {
        for (int i = 0; i < encoding.y().size(); i++) {
          requireNumeric("encoding.y[" + i + "]", encoding.y().get(i));
        }
      }
      default -> {}
    }
  }

  private void requireNumeric(String field, @Nullable String name) {
    String type = name == null ? null : types.get(name);
    if (type != null && !SqlType.of(type).isNumber()) {
      problems.add(wrongType(field, name, type, "specify a numeric column"));
    }
  }

  private void requireTemporal(String field, @Nullable String name) {
    String type = name == null ? null : types.get(name);
    if (type != null && !SqlType.of(type).hasDate()) {
      problems.add(wrongType(field, name, type, "specify a date or timestamp column"));
    }
  }

  private Problem wrongType(String field, String name, String type, String hint) {
    return Problem.of(
        path + "." + field,
        "chart \"" + chart + "\": column \"" + name + "\" has unsupported type " + type,
        hint);
  }

  private void requireColumn(String field, @Nullable String name) {
    if (name != null && !columns.contains(name)) {
      problems.add(
          Problem.of(
              path + "." + field,
              "chart \"" + chart + "\": the query result has no column \"" + name + "\"",
              Suggestion.hint(name, columns)
                  .orElse("available columns: " + String.join(", ", columns))));
    }
  }
}
