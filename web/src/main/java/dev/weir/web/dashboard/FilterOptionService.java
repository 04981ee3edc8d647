package dev.weir.web.dashboard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.access.GuestDisclosure;
import dev.weir.content.dashboard.ChartCompiler;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.dashboard.Filter;
import dev.weir.web.api.dashboard.FilterOption;
import dev.weir.web.api.dashboard.FilterOptions;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads the selectable values of a dashboard's filters, using the caller's privileges. Thread-safe.
 */
public final class FilterOptionService {
  /** Maximum number of values per request. */
  public static final int LIMIT_MAX = 1_000;

  private static final ObjectMapper MAPPER = JsonMappers.STRICT;

  private final DashboardLoader dashboards;
  private final ChartCompiler compiler;
  private final QueryGateway gateway;

  public FilterOptionService(
      DashboardLoader dashboards, ChartCompiler compiler, QueryGateway gateway) {
    this.compiler = compiler;
    this.dashboards = dashboards;
    this.gateway = gateway;
  }

  /**
   * Loads the options of one filter.
   *
   * @param text case-insensitive substring that values must contain; empty for all values
   * @param limit maximum number of values
   * @throws WeirException RESOURCE_NOT_FOUND, BAD_REQUEST, or the query's failure
   */
  public FilterOptions read(Caller caller, String slug, String filter, String text, int limit) {
    if (limit < 1 || limit > LIMIT_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'limit' is out of range: " + limit + ".",
          "Set 'limit' to a number from 1 to " + LIMIT_MAX + ".");
    }
    LoadedDashboard dashboard = dashboards.load(caller, slug).parsed();
    Filter found = dashboard.filter(filter, ErrorCode.RESOURCE_NOT_FOUND);
    return GuestDisclosure.guard(caller, () -> load(caller, dashboard, found, text, limit));
  }

  private FilterOptions load(
      Caller caller, LoadedDashboard dashboard, Filter found, String text, int limit) {
    FilterOptionQuery query =
        found.targets().getFirst().model() == null
            ? FilterOptionQuery.of(found, dashboard.spec().namespace(), text.strip(), limit)
            : new FilterOptionQuery(
                compiler
                    .compile(dashboard, FilterOptionQuery.ofModel(found, text.strip(), limit))
                    .sql(),
                List.of());
    Caller reader =
        compiler.sources().reader(caller, dashboard, found.targets().getFirst().model());
    JsonNode rows = run(reader, dashboard, found, query);
    return switch (found.type()) {
      case VALUES -> values(rows, limit);
      case RANGE -> range(rows.path(0));
      case DATE_RANGE -> dateRange(rows.path(0), compiler.calendar(dashboard).zone());
    };
  }

  private JsonNode run(
      Caller caller, LoadedDashboard dashboard, Filter filter, FilterOptionQuery query) {
    QueryHandle handle =
        gateway.runForJson(
            QueryRequest.of(
                    caller,
                    query.sql(),
                    new Origin(
                        Origin.Kind.DASHBOARD, dashboard.slug().label(), "filter " + filter.name()))
                .withParameters(query.parameters())
                .withDefaultNamespace(dashboard.spec().namespace())
                .withCluster(
                    dashboard.spec().computeClusterRef() == null
                        ? null
                        : dashboard.spec().computeClusterRef().name())
                .withTimeZone(compiler.calendar(dashboard).zone())
                .withRowsMax(LIMIT_MAX + 1));
    return handle.readJsonRows(MAPPER, LIMIT_MAX + 1);
  }

  private static FilterOptions values(JsonNode rows, int limit) {
    List<FilterOption> values = new ArrayList<>();
    for (JsonNode row : rows) {
      if (values.size() < limit) {
        values.add(new FilterOption(text(row.get(0)), row.get(1).asLong()));
      }
    }
    return new FilterOptions("Values", values, rows.size() > limit, null, null);
  }

  private static FilterOptions range(JsonNode row) {
    return new FilterOptions("Range", List.of(), false, text(row.path(0)), text(row.path(1)));
  }

  private static FilterOptions dateRange(JsonNode row, ZoneId zone) {
    return new FilterOptions(
        "DateRange", List.of(), false, local(row.path(0), zone), local(row.path(1), zone));
  }

  /** Writes an instant with the offset of the zone, so that it starts with its local date. */
  private static @Nullable String local(JsonNode value, ZoneId zone) {
    return value.asText().matches("\\d{4}-.*T.*Z")
        ? DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(Instant.parse(value.asText()).atZone(zone))
        : text(value);
  }

  private static @Nullable String text(JsonNode value) {
    return value.isNull() || value.isMissingNode() ? null : value.asText();
  }
}
