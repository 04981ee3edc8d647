package dev.weir.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.RestClient;
import dev.weir.client.apply.Slugs;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.WeirResource;
import dev.weir.crds.chart.ChartColumn;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.chart.Encoding;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.NamedQuery;
import dev.weir.crds.model.Model;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.yaml.ParsedResource;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the changes that applying resources would make, without applying them. */
final class ApplyPreview {
  private static final String DASHBOARDS = "/api/v1/dashboards/";

  private ApplyPreview() {}

  /**
   * Prints the planned change for every resource in a document.
   *
   * @param source the file name, for messages
   * @return false if any resource would be rejected
   */
  static boolean print(RestClient client, String source, String text) {
    boolean valid = true;
    for (ParsedResource parsed : ResourceParser.parse(source, text)) {
      valid &= print(client, parsed.resource());
    }
    return valid;
  }

  /** Prints the planned change for one resource. Returns false if it would be rejected. */
  private static boolean print(RestClient client, WeirResource<?, ?> desired) {
    String name = desired.getKind() + "/" + desired.getMetadata().getName();
    WeirResource<?, ?> stored = find(client, desired).orElse(null);
    if (stored == null) {
      System.out.println(name + " is new");
    } else if (stored.getSpec().equals(desired.getSpec())) {
      System.out.println(name + " is unchanged");
      return true;
    } else {
      System.out.println(name + " changes");
      SpecDifference.lines(spec(stored), spec(desired))
          .forEach(line -> System.out.println("  " + line));
    }
    if (!(desired instanceof Dashboard dashboard)) {
      return true;
    }
    String path = DASHBOARDS + RestClient.encode(Slugs.of(dashboard));
    ObjectNode body = ResourceWriter.toTree(dashboard);
    try {
      JsonNode unused = client.post(path + "/check", body);
    } catch (WeirException e) {
      System.out.println("  It would be rejected: " + e.getMessage());
      return false;
    }
    if (stored instanceof Dashboard old) {
      for (Chart chart : dashboard.getSpec().charts()) {
        printRowChanges(client, path, body, old.getSpec(), dashboard.getSpec(), chart);
      }
    }
    return true;
  }

  private static void printRowChanges(
      RestClient client,
      String path,
      ObjectNode body,
      DashboardSpec old,
      DashboardSpec desired,
      Chart chart) {
    Optional<Chart> before =
        old.charts().stream()
            .filter(candidate -> candidate.name().equals(chart.name()))
            .findFirst();
    if (before.isEmpty() || hasSameQuery(old, before.get(), desired, chart)) {
      return;
    }
    String rows = path + "/charts/" + RestClient.encode(chart.name());
    String difference;
    try {
      difference =
          RowsDifference.text(
              client.post(rows + "/data", JsonMappers.EXACT_DECIMALS.createObjectNode()),
              client.post(rows + "/preview", body),
              keys(chart),
              renderedColumns(chart));
    } catch (WeirException e) {
      difference = "cannot be compared: " + e.getMessage();
    }
    System.out.println("  Chart " + chart.name() + ": " + difference.indent(4).strip());
  }

  /**
   * The number of leading columns to try as the row key of a table chart, which declares no key.
   */
  private static final int TABLE_KEYS = 3;

  /** Returns the columns that can identify a row: the chart's dimensions. */
  private static List<String> keys(Chart chart) {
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

  /** Finds the stored resource with the same name, including one created in the web UI. */
  private static Optional<WeirResource<?, ?>> find(RestClient client, WeirResource<?, ?> desired) {
    String path =
        desired instanceof Dashboard || desired instanceof Notebook || desired instanceof Model
            ? "/api/v1/"
                + desired.getKind().toLowerCase(Locale.ROOT)
                + "s/"
                + RestClient.encode(Slugs.of(desired))
            : "/api/v1/resources/"
                + desired.getKind()
                + "/"
                + RestClient.encode(desired.getMetadata().getName())
                + "?namespace="
                + RestClient.encode(desired.namespaceOrDefault());
    try {
      JsonNode response = client.get(path);
      JsonNode resource = response.has("resource") ? response.path("resource") : response;
      return ResourceWriter.fromTree(desired.getClass(), resource).map(found -> found);
    } catch (WeirException e) {
      if (e.code() == ErrorCode.RESOURCE_NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static JsonNode spec(WeirResource<?, ?> resource) {
    return ResourceWriter.toTree(resource).path("spec");
  }
}
