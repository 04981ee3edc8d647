package dev.weir.content.dashboard;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.content.Slug;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.NamedQuery;
import dev.weir.crds.validation.Suggestion;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.StoredContent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A validated dashboard, indexed for serving chart requests. Immutable; created once per version.
 *
 * @param referrer resolves the names of its models
 * @param charts charts by name
 * @param filters filters by name
 * @param statements SQL by chart name; text charts and structured charts have no entry
 */
public record LoadedDashboard(
    Slug slug,
    Referrer referrer,
    DashboardSpec spec,
    Map<String, Chart> charts,
    Map<String, Filter> filters,
    Map<String, String> statements) {

  // Ignore unknown fields, which a newer Weir version may have stored. The dashboard was validated
  // when it was stored.
  private static final ObjectMapper MAPPER = JsonMappers.LENIENT;

  /** Parses a stored resource. */
  public static LoadedDashboard parse(StoredContent stored) {
    return of(Referrer.of(stored.summary()), read(stored.resource()));
  }

  /** Indexes a spec that has already passed schema validation. */
  static LoadedDashboard of(Referrer referrer, DashboardSpec spec) {
    Map<String, String> queries =
        spec.queries().stream().collect(Collectors.toMap(NamedQuery::name, NamedQuery::sql));
    Map<String, String> statements = new LinkedHashMap<>();
    for (Chart chart : spec.charts()) {
      if (chart.type() != ChartType.TEXT && chart.structuredQuery() == null) {
        statements.put(
            chart.name(), chart.sql() != null ? chart.sql() : queries.get(chart.query()));
      }
    }
    return new LoadedDashboard(
        Slug.parse(referrer.key().slug()),
        referrer,
        spec,
        byName(spec.charts(), Chart::name),
        byName(spec.filters(), Filter::name),
        statements);
  }

  private static DashboardSpec read(String json) {
    return InternalJson.read(MAPPER, json, Dashboard.class).getSpec();
  }

  /**
   * Returns the chart with the given name.
   *
   * @throws WeirException RESOURCE_NOT_FOUND, suggesting the closest name
   */
  public Chart chart(String name) {
    return require("chart", charts, name, ErrorCode.RESOURCE_NOT_FOUND);
  }

  /**
   * Returns the filter with the given name.
   *
   * @throws WeirException with {@code code}, suggesting the closest name
   */
  public Filter filter(String name, ErrorCode code) {
    return require("filter", filters, name, code);
  }

  private <T> T require(String kind, Map<String, T> parts, String name, ErrorCode code) {
    T part = parts.get(name);
    if (part == null) {
      throw new WeirException(
          code,
          "The dashboard '" + slug.text() + "' has no " + kind + " '" + name + "'.",
          Suggestion.hint(name, parts.keySet())
              .orElse("Available names: " + String.join(", ", parts.keySet()) + "."));
    }
    return part;
  }

  private static <T> Map<String, T> byName(Iterable<T> parts, Function<T, String> name) {
    Map<String, T> map = new LinkedHashMap<>();
    parts.forEach(part -> map.put(name.apply(part), part));
    return map;
  }
}
