package dev.weir.report.rows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.access.GuestColumns;
import dev.weir.access.GuestDisclosure;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ClientDisconnect;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.report.Recipient;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportContent;
import dev.weir.crds.report.ReportFormat;
import dev.weir.crds.report.ReportSpec;
import dev.weir.crds.report.WebhookType;
import dev.weir.crds.schedule.CronSchedule;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a report's queries as one user, reading all tables at the same point in time. Thread-safe.
 */
public final class ReportReader {
  /** Row limit for a SQL report in a rendered format such as PDF. */
  private static final int RENDERED_ROWS = 1_000;

  /**
   * Maximum number of rows in the message body of a generic JSON webhook. The limit does not apply
   * to the file that is sent with the message.
   */
  private static final int WEBHOOK_ROWS = 100_000;

  /** Row limit for a chat message. */
  public static final int CHAT_ROWS = 10;

  private static final String CHART = "rows";

  /**
   * Error codes of transient failures. If a chart fails with one of them, the whole report fails
   * and is retried, instead of being sent without that chart.
   */
  private static final Set<String> TRANSIENT_ERRORS =
      Set.of(
          ErrorCode.UNAVAILABLE.name(),
          ErrorCode.QUEUE_FULL.name(),
          ErrorCode.CANCELLED.name(),
          ErrorCode.INTERNAL.name());

  private final QueryGateway gateway;
  private final ChartSource dashboards;
  private final ChartSource notebooks;

  public ReportReader(QueryGateway gateway, ChartSource dashboards, ChartSource notebooks) {
    this.gateway = gateway;
    this.dashboards = dashboards;
    this.notebooks = notebooks;
  }

  /**
   * Runs the report's queries as {@code caller}.
   *
   * @param asOf the instant at which all tables are read
   * @throws WeirException if every chart fails, or any chart fails with a transient error
   * @throws InterruptedException if interrupted; the queries are cancelled
   */
  public ReportRows read(Report report, Caller caller, Instant asOf) throws InterruptedException {
    ReportSpec spec = report.getSpec();
    ZonedDateTime time = asOf.atZone(zone(spec));
    ReportCharts charts = charts(report, caller, time).withLocale(spec.locale());
    if (!isFile(spec)) {
      return read(charts, time);
    }
    int jsonRowsMax = charts.flow() && charts.queries().size() == 1 ? messageRows(spec) : 0;
    return read(
        charts.mapQueries((_, query) -> query.withRowsMax(0)),
        time,
        (request, result) -> ResultRows.forFile(gateway, request, result, jsonRowsMax));
  }

  /**
   * Lists the tables of all valid charts of the report's dashboard or notebook, even if the report
   * sends only one chart.
   */
  public Set<String> listTables(Report report, Caller caller, Instant asOf) {
    Set<String> tables = new TreeSet<>();
    for (QueryRequest query :
        load(report, caller, asOf.atZone(zone(report.getSpec()))).queries().values()) {
      try {
        tables.addAll(gateway.describe(query).tables());
      } catch (WeirException e) {
        if (TRANSIENT_ERRORS.contains(e.code().name())) {
          throw e;
        }
      }
    }
    return tables;
  }

  /** Returns the time zone of the report's schedule, or UTC if it has no schedule. */
  public static ZoneId zone(ReportSpec spec) {
    return spec.schedule() == null
        ? ZoneOffset.UTC
        : CronSchedule.zone(spec.schedule().timeZone()).normalized();
  }

  private static boolean isFile(ReportSpec spec) {
    return spec.format() == ReportFormat.CSV || spec.format() == ReportFormat.EXCEL;
  }

  private static int messageRows(ReportSpec spec) {
    return spec.recipients().stream()
        .map(Recipient::webhook)
        .filter(Objects::nonNull)
        .mapToInt(webhook -> webhook.type() == WebhookType.JSON ? WEBHOOK_ROWS : CHAT_ROWS)
        .max()
        .orElse(0);
  }

  /**
   * Reads a dashboard's current data with its default filters, from cached results or on a running
   * cluster.
   *
   * @throws WeirException UNAVAILABLE if a chart would resume a cluster; see also {@link
   *     #read(Report, Caller, Instant)}
   */
  public ReportRows readWithoutWaking(Caller caller, String dashboard, Instant now)
      throws InterruptedException {
    ZonedDateTime time = now.atZone(ZoneOffset.UTC);
    ReportView page = new ReportView(ReportView.Output.RENDERED, Map.of(), null, null);
    ReportCharts all = dashboards.load(caller, dashboard, page, time);
    // The dashboard page pins no time, and a query that does has another result cache key.
    return read(all.mapQueries((_, query) -> query.withAsOf(null).withOnlyIfRunning(true)), time);
  }

  /** Returns whether reading again later may succeed. */
  public static boolean isTransient(WeirException failure) {
    return TRANSIENT_ERRORS.contains(failure.code().name());
  }

  /** Runs the queries of the given charts and returns the rows needed to render them. */
  public ReportRows read(ReportCharts charts, ZonedDateTime asOf) throws InterruptedException {
    return read(
        charts, asOf, (request, result) -> ResultRows.forRendering(gateway, request, result));
  }

  private ReportRows read(
      ReportCharts charts,
      ZonedDateTime asOf,
      BiFunction<QueryRequest, QueryHandle, ChartRows> rowsOf)
      throws InterruptedException {
    SortedSet<String> tables = new TreeSet<>();
    Map<String, QueryHandle> queries = new LinkedHashMap<>();
    Map<String, ChartRows> rows = new LinkedHashMap<>();
    charts.refusals().forEach((name, e) -> rows.put(name, ChartRows.failed(e.getMessage())));
    WeirException first = charts.refusals().values().stream().findFirst().orElse(null);
    OutputAccess access = OutputAccess.PUBLIC;
    JsonNode spec = charts.spec().deepCopy();
    try {
      charts
          .queries()
          .forEach(
              (name, query) ->
                  queries.put(
                      name, GuestDisclosure.guard(query.caller(), () -> gateway.submit(query))));
      queries.values().forEach(query -> ClientDisconnect.onDisconnect(query::cancel));
      for (Map.Entry<String, QueryHandle> query : queries.entrySet()) {
        QueryStatus status = query.getValue().await();
        QueryRequest request = Objects.requireNonNull(charts.queries().get(query.getKey()));
        access =
            access.and(
                status.access() == null
                    ? OutputAccess.personal(request.caller())
                    : status.access());
        GuestColumns names = redactColumns(spec, query.getKey(), request);
        ErrorBody.Detail error = GuestDisclosure.error(request.caller(), status);
        if (status.state() == QueryState.SUCCEEDED) {
          rows.put(query.getKey(), rowsOf.apply(request, query.getValue()).renamed(names));
          FilterNotices.complete(spec, query.getKey(), status, request.caller());
          status.stats().tables().forEach(table -> tables.add(table.name()));
          continue;
        }
        WeirException failure = failure(query.getKey(), error);
        if (error == null || TRANSIENT_ERRORS.contains(error.code())) {
          throw failure;
        }
        first = first == null ? failure : first;
        rows.put(query.getKey(), ChartRows.failed(error.message()));
      }
    } finally {
      // Cancel queries that are still running. This has no effect on finished queries.
      queries.values().forEach(QueryHandle::cancel);
    }
    if (first != null && rows.values().stream().allMatch(chart -> chart.error() != null)) {
      throw first;
    }
    String note = (charts.note().isEmpty() ? "" : charts.note() + " · ") + limits(charts);
    ZonedDateTime local = asOf.withZoneSameInstant(charts.zone(asOf.getZone()));
    return new ReportRows(
        charts.title(),
        note
            + ReportRows.TIMESTAMP_PREFIX
            + ReportDates.time(local, charts.spec().path("locale").textValue()),
        charts.link(),
        spec,
        charts.flow(),
        rows,
        List.copyOf(tables),
        local.getZone(),
        access);
  }

  private static GuestColumns redactColumns(JsonNode spec, String name, QueryRequest request) {
    for (JsonNode chart : spec.path("charts")) {
      if (chart.path("name").asText().equals(name)) {
        return GuestColumns.redact(request.caller(), chart, request.sql());
      }
    }
    return GuestColumns.UNCHANGED;
  }

  /**
   * Returns a note for the report that says it shows only rows that certain other users can also
   * read. Returns an empty string if no such restriction applies.
   */
  private static String limits(ReportCharts charts) {
    String users =
        charts.queries().values().stream()
            .flatMap(
                query -> query.caller().limitedBy().stream().map(query.caller()::describeAuthor))
            .distinct()
            .collect(Collectors.joining(" and "));
    // The authors of a model limit only its charts.
    boolean uniform =
        charts.queries().values().stream().map(QueryRequest::caller).distinct().count() == 1;
    return users.isEmpty()
        ? ""
        : (uniform ? "" : "in some charts, ") + "only rows that " + users + " can also read · ";
  }

  private ReportCharts charts(Report report, Caller caller, ZonedDateTime asOf) {
    ReportSpec spec = report.getSpec();
    if (spec.content().sql() == null) {
      ReportCharts all = load(report, caller, asOf, ReportView.Output.RENDERED);
      String chart = spec.content().chart();
      return attributed(report, chart == null ? all : all.only(chart));
    }
    QueryRequest query =
        QueryRequest.of(
                caller,
                Objects.requireNonNull(spec.content().sql()),
                new Origin(Origin.Kind.REPORT, name(report), null))
            .withDefaultNamespace(spec.namespace())
            .withCluster(spec.computeClusterRef() == null ? null : spec.computeClusterRef().name())
            .withAsOf(asOf.toInstant())
            .withRowsMax(RENDERED_ROWS)
            .withTimeZone(asOf.getZone());
    ObjectNode charts = JsonNodeFactory.instance.objectNode();
    charts
        .putArray("charts")
        .addObject()
        .put("name", CHART)
        .put("title", spec.title())
        .put("type", "Table");
    charts.putArray("layout");
    String link =
        "/reports/" + slug(report, Objects.requireNonNull(report.getMetadata().getName()));
    return new ReportCharts(spec.title(), "", link, charts, true, Map.of(CHART, query), Map.of());
  }

  /**
   * Loads all charts of the report's dashboard or notebook, with the report's filter values.
   *
   * @throws WeirException see {@link ChartSource#load}
   */
  public ReportCharts load(Report report, Caller caller, ZonedDateTime asOf) {
    return load(report, caller, asOf, ReportView.Output.ROWS);
  }

  private ReportCharts load(
      Report report, Caller caller, ZonedDateTime asOf, ReportView.Output unlessFile) {
    ReportContent content = report.getSpec().content();
    ObjectRef dashboard = content.dashboardRef();
    ObjectRef shown = dashboard == null ? Objects.requireNonNull(content.notebookRef()) : dashboard;
    ChartSource source = dashboard == null ? notebooks : dashboards;
    String slug = slug(report, shown.name());
    ReportView.Output output = isFile(report.getSpec()) ? ReportView.Output.FILE : unlessFile;
    return source.load(caller, slug, ReportView.of(report.getSpec(), output), asOf);
  }

  /** Gives the charts the report's title, and attributes the cost of their queries to it. */
  private static ReportCharts attributed(Report report, ReportCharts found) {
    return found
        .withTitle(report.getSpec().title())
        .mapQueries(
            (chart, query) ->
                query.withOrigin(new Origin(Origin.Kind.REPORT, name(report), chart)));
  }

  /** Returns the web UI slug of a resource in the report's namespace. */
  public static String slug(Report report, String name) {
    String namespace = report.namespaceOrDefault();
    return namespace.equals(ApiGroup.DEFAULT_NAMESPACE) ? name : namespace + "~" + name;
  }

  /** Returns the report's name as {@code namespace/name}. */
  public static String name(Report report) {
    return report.namespaceOrDefault() + "/" + report.getMetadata().getName();
  }

  private static WeirException failure(String chart, ErrorBody.@Nullable Detail error) {
    String where = chart.equals(CHART) ? "" : "Chart \"" + chart + "\": ";
    return error == null
        ? new WeirException(ErrorCode.CANCELLED, where + "the query was cancelled")
        : new WeirException(ErrorCode.valueOf(error.code()), where + error.message(), error.hint());
  }
}
