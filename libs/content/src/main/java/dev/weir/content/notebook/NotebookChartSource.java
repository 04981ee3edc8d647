package dev.weir.content.notebook;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ContentCache;
import dev.weir.content.ContentWriter;
import dev.weir.content.Slug;
import dev.weir.content.dashboard.Calendars;
import dev.weir.content.dashboard.RenderedChart;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.notebook.CellCompiler.CompiledCell;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.calendar.EffectiveCalendar;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.chart.Encoding;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.notebook.Cell;
import dev.weir.crds.notebook.CellChart;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.notebook.Parameter;
import dev.weir.crds.notebook.ParameterType;
import dev.weir.crds.validation.Suggestion;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.report.rows.ChartSource;
import dev.weir.report.rows.ReportCharts;
import dev.weir.report.rows.ReportView;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Loads a notebook's content for a report: text cells, charts, and a table for each query that no
 * chart uses. Cells that modify data are skipped because running a report must have no side
 * effects.
 */
public final class NotebookChartSource implements ChartSource {
  // Ignore unknown fields, which a newer Weir version may have stored.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private static final String QUERY = "SELECT";

  private final QueryGateway gateway;
  private final ContentCache<StoredContent> notebooks;
  private final Calendars calendars;
  private final CellCompiler compiler;

  public NotebookChartSource(
      QueryGateway gateway, ContentCache<StoredContent> notebooks, SourceResolver sources) {
    this.gateway = gateway;
    this.notebooks = notebooks;
    this.calendars = sources.calendars();
    this.compiler = new CellCompiler(sources);
  }

  @Override
  public ReportCharts load(Caller caller, String slug, ReportView view, ZonedDateTime asOf) {
    Map<String, String> values = view.values();
    StoredContent stored =
        notebooks
            .find(caller.tenant(), slug)
            .map(ContentCache.Entry::stored)
            .orElseThrow(
                () ->
                    ContentWriter.notFound(
                        new ContentKey(caller.tenant(), ContentKind.NOTEBOOK, slug)));
    ContentWriter.checkReader(caller, stored.summary());
    NotebookSpec spec = withValues(spec(stored), values);
    Predicate<String> tables = CellStatement.tables(gateway::describe, caller, spec.namespace());
    EffectiveCalendar calendar = calendars.load(caller.tenant());
    CellCompiler.Context context =
        new CellCompiler.Context(caller, spec, tables, calendar, asOf.toInstant());
    Map<String, CompiledCell> cells = new LinkedHashMap<>();
    for (Cell cell : spec.cells()) {
      CellChart chart = cell.chart();
      if (cell.hasResult() && (chart == null || cells.containsKey(chart.query()))) {
        Origin origin = new Origin(Origin.Kind.NOTEBOOK, Slug.parse(slug).label(), cell.name());
        CompiledCell compiled;
        try {
          compiled = compiler.compile(context, cell, origin, view.output());
        } catch (WeirException e) {
          if (chart == null || e.code() != ErrorCode.SYNTAX_ERROR) {
            throw e;
          }
          // The query cell fails too, and the report shows that error in place of the chart.
          compiled = Objects.requireNonNull(cells.get(chart.query()));
        }
        if (chart != null || isQuery(compiled.prepared().request().withAsOf(asOf.toInstant()))) {
          cells.put(cell.name(), compiled);
        }
      }
    }
    ObjectNode charts = JSON.createObjectNode();
    charts.putArray("layout");
    charts.set("calendar", JSON.valueToTree(calendar));
    charts.put("locale", view.locale());
    Map<String, QueryRequest> queries = addCharts(spec, cells, calendar, charts.putArray("charts"));
    queries.replaceAll((_, query) -> query.withAsOf(asOf.toInstant()));
    String note =
        values.entrySet().stream()
            .map(value -> value.getKey() + ": " + value.getValue())
            .collect(Collectors.joining(" · "));
    return new ReportCharts(spec.title(), note, link(slug, spec), charts, true, queries, Map.of());
  }

  /**
   * Builds the report's link to the notebook. The link includes the current parameter defaults, so
   * that it opens with the same values even if the defaults are edited later.
   */
  private static String link(String slug, NotebookSpec spec) {
    String query =
        spec.parameters().stream()
            .filter(each -> each.initial() != null || each.type() != ParameterType.TEXT)
            .map(each -> "p." + each.name() + "=" + encode(Objects.toString(each.initial(), "")))
            .collect(Collectors.joining("&"));
    return "/n/" + encode(slug) + (query.isEmpty() ? "" : "?" + query);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /**
   * Adds a chart to {@code charts} for each cell that appears in the report, and returns the
   * queries of those charts by chart name.
   */
  private static Map<String, QueryRequest> addCharts(
      NotebookSpec spec,
      Map<String, CompiledCell> cells,
      EffectiveCalendar calendar,
      ArrayNode charts) {
    List<String> chartedCells =
        spec.cells().stream()
            .map(Cell::chart)
            .filter(Objects::nonNull)
            .map(CellChart::query)
            .toList();
    Map<String, QueryRequest> queries = new LinkedHashMap<>();
    for (Cell cell : spec.cells()) {
      String name = cell.name();
      if (cell.text() != null) {
        charts.add(JSON.<ObjectNode>valueToTree(chart(name, ChartType.TEXT, cell.text())));
      } else if (cell.chart() != null && cells.containsKey(cell.chart().query())) {
        CompiledCell rows = cells.get(cell.hasResult() ? name : cell.chart().query());
        charts.add(RenderedChart.toJson(cell.chart().toChart(name), rows.query(), calendar));
        queries.put(name, rows.prepared().request());
      } else if (cells.containsKey(name) && !chartedCells.contains(name)) {
        charts.add(RenderedChart.toJson(chart(name, ChartType.TABLE, null), null, calendar));
        queries.put(name, cells.get(name).prepared().request());
      }
    }
    return queries;
  }

  private static Chart chart(String name, ChartType type, @Nullable String text) {
    return new Chart(
        name,
        null,
        null,
        type,
        null,
        null,
        null,
        Encoding.EMPTY,
        List.of(),
        null,
        false,
        false,
        null,
        null,
        null,
        List.of(),
        text,
        null,
        null,
        List.of(),
        List.of());
  }

  /**
   * Returns whether the statement is a query. An invalid statement is treated as a query, so that
   * the report shows its error instead of skipping the cell.
   */
  private boolean isQuery(QueryRequest request) {
    try {
      return gateway.describe(request).kind().equals(QUERY);
    } catch (WeirException e) {
      if (e.code().httpStatus() >= 500) {
        throw e;
      }
      return true;
    }
  }

  private static NotebookSpec withValues(NotebookSpec spec, Map<String, String> values) {
    List<String> names = spec.parameters().stream().map(Parameter::name).toList();
    for (String name : values.keySet()) {
      if (!names.contains(name)) {
        throw new WeirException(
            ErrorCode.BAD_REQUEST,
            "The notebook has no parameter '" + name + "'.",
            Suggestion.hint(name, names).orElse(null));
      }
    }
    return new NotebookSpec(
        spec.title(),
        spec.warehouseRef(),
        spec.computeClusterRef(),
        spec.description(),
        spec.folder(),
        spec.namespace(),
        spec.parameters().stream()
            .map(
                parameter ->
                    new Parameter(parameter.name(), parameter.type(), valueOf(parameter, values)))
            .toList(),
        spec.schedule(),
        spec.after(),
        spec.visibility(),
        spec.grants(),
        spec.cells(),
        spec.template());
  }

  /** As in the notebook's URL, an empty string unsets a parameter that is not a text. */
  private static @Nullable String valueOf(Parameter parameter, Map<String, String> values) {
    String value = values.getOrDefault(parameter.name(), parameter.initial());
    return "".equals(value) && parameter.type() != ParameterType.TEXT ? null : value;
  }

  private static NotebookSpec spec(StoredContent stored) {
    return InternalJson.read(
        JSON, InternalJson.readTree(JSON, stored.resource()).path("spec"), NotebookSpec.class);
  }
}
