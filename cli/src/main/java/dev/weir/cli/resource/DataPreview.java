package dev.weir.cli.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.Slugs;
import dev.weir.crds.chart.ChartColumn;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.chart.Encoding;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.NamedQuery;
import dev.weir.crds.model.Model;
import dev.weir.crds.model.ModelMeasure;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.yaml.ResourceWriter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the current data of charts and measures with their data after a change. Every query runs
 * with the caller's privileges.
 *
 * @param models the new and changed models
 */
record DataPreview(RestClient client, DiffReport report, List<Model> models) {
  static final String DASHBOARDS = "/api/v1/dashboards/";
  private static final String PREVIEWS = "/api/v1/previews/";

  /** Validates unsaved resources without requiring the permission to store them. */
  void check(@Nullable JsonNode dashboard, List<Model> unsaved) {
    JsonNode unused = client.post(PREVIEWS + "check", request(dashboard, unsaved));
  }

  /** Lists the changed models that a dashboard may use. */
  List<Model> listModels(Dashboard dashboard) {
    return listModels(dashboard, dashboard.getSpec());
  }

  private List<Model> listModels(Dashboard dashboard, @Nullable Object part) {
    JsonNode tree = JsonMappers.LENIENT.valueToTree(part);
    List<String> names = tree.findValuesAsText("model");
    return models.stream()
        .filter(
            model ->
                names.contains(Slugs.of(model))
                    || tree.toString().contains("'" + Slugs.of(model) + "'")
                    || (model.namespaceOrDefault().equals(dashboard.namespaceOrDefault())
                        && names.contains(model.getMetadata().getName())))
        .toList();
  }

  /** Compares the charts that both versions have, and whose query or model changes. */
  void compareCharts(Dashboard old, Dashboard desired) {
    DashboardSpec spec = desired.getSpec();
    ObjectNode body = ResourceWriter.toTree(desired);
    body.remove("status");
    List<Model> used = listModels(desired);
    for (Chart chart : spec.charts()) {
      Object statement = statement(spec, chart);
      Optional<Chart> before =
          old.getSpec().charts().stream()
              .filter(one -> one.name().equals(chart.name()))
              .findFirst();
      if (before.isEmpty()
          || statement == null
          || (hasSameQuery(old.getSpec(), before.get(), spec, chart)
              && listModels(desired, List.of(statement, spec.filters())).isEmpty())) {
        continue;
      }
      String name = "charts/" + RestClient.encode(chart.name());
      String path = DASHBOARDS + RestClient.encode(Slugs.of(desired)) + "/" + name;
      print(
          "Chart",
          chart.name(),
          () ->
              RowsDifference.compare(
                  client.post(path + "/data", RestClient.object()),
                  used.isEmpty()
                      ? client.post(path + "/preview", body)
                      : client.post(PREVIEWS + name, request(body, used)),
                  keys(chart),
                  chart.structuredQuery() == null ? renderedColumns(chart) : List.of()));
    }
  }

  /** Compares the grand total of each measure that both versions have. */
  void compareMeasures(Model old, Model desired) {
    String path = PREVIEWS + "charts/total";
    for (ModelMeasure measure : desired.getSpec().measures()) {
      if (old.getSpec().measures().stream().anyMatch(one -> one.name().equals(measure.name()))) {
        JsonNode total = totalDashboard(desired, measure.name());
        print(
            "Measure",
            measure.name(),
            () ->
                RowsDifference.compare(
                    client.post(path, request(total, List.of())),
                    client.post(path, request(total, List.of(desired))),
                    List.of(),
                    List.of()));
      }
    }
  }

  private static JsonNode totalDashboard(Model model, String measure) {
    ObjectNode dashboard = ResourceWriter.toTree(model).put("kind", "Dashboard");
    dashboard.remove("status");
    ObjectNode spec = dashboard.withObjectProperty("spec").retain("warehouseRef", "title");
    ObjectNode chart =
        spec.putArray("charts").addObject().put("name", "total").put("type", "Table");
    ObjectNode query = chart.putObject("structuredQuery").put("model", Slugs.of(model));
    query.putArray("measures").addObject().put("measure", measure);
    return dashboard;
  }

  private void print(String kind, String name, Supplier<RowsDifference.Table> comparison) {
    try {
      report.rows(kind, name, comparison.get());
    } catch (WeirException e) {
      report.details(List.of(kind + " " + name + ": cannot be compared: " + e.getMessage()));
    }
  }

  private static ObjectNode request(@Nullable JsonNode dashboard, List<Model> unsaved) {
    ObjectNode request = RestClient.object().put("dashboard", Objects.toString(dashboard, null));
    ArrayNode texts = request.putArray("models");
    unsaved.forEach(model -> texts.add(ResourceWriter.toTree(model).toString()));
    return request;
  }

  /**
   * The number of leading columns to try as the row key of a table chart, which declares no key.
   */
  private static final int TABLE_KEYS = 3;

  /** Returns the columns that can identify a row: the chart's dimensions. */
  private static List<String> keys(Chart chart) {
    if (chart.structuredQuery() != null) {
      return chart.structuredQuery().dimensions().stream().map(QueryDimension::columnName).toList();
    }
    if (chart.type() == ChartType.TABLE) {
      return chart.columns().stream().map(ChartColumn::name).limit(TABLE_KEYS).toList();
    }
    Encoding encoding = chart.encoding();
    boolean crossed =
        Set.of(ChartType.HEAT_MAP, ChartType.PIVOT_TABLE, ChartType.SANKEY).contains(chart.type());
    return Stream.concat(
            Stream.of(encoding.x(), encoding.series(), encoding.color(), encoding.label()),
            crossed
                ? Stream.concat(encoding.y().stream(), encoding.columns().stream())
                : Stream.empty())
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  private static List<String> renderedColumns(Chart chart) {
    if (chart.type() == ChartType.TABLE) {
      return chart.columns().stream().map(ChartColumn::name).toList();
    }
    Encoding encoding = chart.encoding();
    return Stream.of(
            keys(chart).stream(),
            encoding.y().stream(),
            Stream.of(encoding.value(), encoding.size(), encoding.compare()))
        .flatMap(columns -> columns)
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  private static boolean hasSameQuery(
      DashboardSpec old, Chart before, DashboardSpec desired, Chart chart) {
    Object statement = statement(desired, chart);
    return statement == null
        || statement.equals(statement(old, before))
            && old.namespace().equals(desired.namespace())
            && Objects.equals(old.calendar(), desired.calendar())
            && Objects.equals(old.computeClusterRef(), desired.computeClusterRef())
            && before.filterJoins().equals(chart.filterJoins())
            && before.type() == chart.type()
            && old.filters().equals(desired.filters())
            && before.ignoreFilters().equals(chart.ignoreFilters())
            && Objects.equals(before.limit(), chart.limit());
  }

  private static @Nullable Object statement(DashboardSpec spec, Chart chart) {
    if (chart.structuredQuery() != null) {
      return chart.structuredQuery();
    }
    return chart.sql() != null
        ? chart.sql()
        : spec.queries().stream()
            .filter(query -> query.name().equals(chart.query()))
            .map(NamedQuery::sql)
            .findFirst()
            .orElse(null);
  }
}
